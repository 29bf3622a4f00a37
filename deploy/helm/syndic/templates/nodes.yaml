{{- if not (regexMatch "^[a-z][-a-z0-9]{0,39}$" .Release.Name) }}
{{- fail "the release name must begin with a letter, and have at most 40 letters, digits and hyphens" }}
{{- end -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "syndic.metadata" (dict "top" . "name" "node") | nindent 2 }}
automountServiceAccountToken: false

{{- $validator := dict "top" . "role" "validator" "own" .Values.validator }}
{{- include "syndic.node" $validator }}
{{- include "syndic.peerService" $validator }}

{{- if .Values.standby.enabled }}
{{- $_ := required "the standby needs nodeKeySecret: a Secret with the validator's node.key" .Values.nodeKeySecret }}
{{- $standby := dict "top" . "role" "standby" "own" .Values.standby }}
{{- include "syndic.node" $standby }}
{{- include "syndic.peerService" $standby }}
{{- include "syndic.disruptionBudget" $standby }}
{{- end }}

{{- if .Values.replicas.count }}
{{- $replica := dict "top" . "role" "replica" "own" .Values.replicas }}
{{- include "syndic.node" $replica }}
{{- include "syndic.disruptionBudget" $replica }}
{{- end }}
