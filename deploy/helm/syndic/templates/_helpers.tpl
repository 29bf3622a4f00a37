{{/* Templates with a role take (dict "top" $ "role" ROLE "own" VALUES_OF_THE_ROLE). */}}

{{- define "syndic.selector" -}}
app.kubernetes.io/name: syndic
app.kubernetes.io/instance: {{ .top.Release.Name | quote }}
{{- with .role }}
app.kubernetes.io/component: {{ . }}
{{- end }}
{{- end }}

{{- define "syndic.metadata" -}}
name: {{ .top.Release.Name }}-{{ .name | default .role }}
namespace: {{ .top.Release.Namespace | quote }}
labels:
  {{- include "syndic.selector" . | nindent 2 }}
  app.kubernetes.io/managed-by: {{ .top.Release.Service }}
{{- end }}

{{/* The validator and the standby are one group, and the replicas another. */}}
{{- define "syndic.group" -}}
{{ has .role (list "validator" "standby") | ternary "voter" .role }}
{{- end }}

{{/* Clients move to the replicas once these are admitted. */}}
{{- define "syndic.servingGroup" -}}
{{ if and .Values.replicas.count .Values.replicas.keys }}replica{{ else }}voter{{ end }}
{{- end }}

{{- define "syndic.podLabels" -}}
{{- $labels := include "syndic.selector" . | fromYaml }}
{{- $_ := set $labels "syndic/group" (include "syndic.group" .) }}
{{- merge $labels (.own.podLabels | default dict) | toYaml }}
{{- end }}

{{/* What all pods have in common, including the restricted Pod Security profile. */}}
{{- define "syndic.pod" -}}
serviceAccountName: {{ .top.Release.Name }}-{{ eq .role "backup" | ternary "backup" "node" }}
automountServiceAccountToken: {{ eq .role "backup" }}
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
{{- with .top.Values.imagePullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- with pick .own "nodeSelector" "tolerations" "affinity" "priorityClassName" }}
{{ toYaml . }}
{{- end }}
{{- if not .own.affinity }}
affinity:
  podAntiAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              {{- include "syndic.selector" (dict "top" .top) | nindent 14 }}
              syndic/group: {{ include "syndic.group" . }}
{{- end }}
{{- end }}

{{- define "syndic.container" -}}
image: {{ .image | default .top.Values.image | quote }}
resources: {{ toJson .own.resources }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end }}

{{/* Takes (list NAME VALUES_OF_THE_VOLUME). */}}
{{- define "syndic.claim" -}}
{{- $volume := last . -}}
- metadata:
    name: {{ first . }}
    labels:
      syndic/volume: {{ first . }}
      {{- if eq (first .) "journal" }}
      velero.io/exclude-from-backup: "true"
      {{- end }}
  spec:
    accessModes: [ReadWriteOncePod]
    {{- with $volume.storageClass }}
    storageClassName: {{ quote . }}
    {{- end }}
    resources: { requests: { storage: {{ $volume.size }} } }
{{- end }}

{{/* Takes (list VOLUME SECRET). */}}
{{- define "syndic.secret" -}}
- name: {{ first . }}
  secret: { secretName: {{ last . | quote }}, defaultMode: 288 } # 0440
{{- end }}

{{- define "syndic.serviceType" -}}
type: {{ .type }}
{{- with .sessionAffinity }}
sessionAffinity: {{ . }}
{{- end }}
{{- if and .externalTrafficPolicy (ne .type "ClusterIP") }}
externalTrafficPolicy: {{ .externalTrafficPolicy }}
{{- end }}
{{- with .loadBalancerSourceRanges }}
loadBalancerSourceRanges: {{ toJson . }}
{{- end }}
{{- end }}
