{{/* A role's Secrets, as a map from the directory in /etc/syndic to the Secret's name. */}}
{{- define "syndic.secrets" -}}
{{- $values := .top.Values }}
tls: {{ quote $values.api.tlsSecret }}
{{- with $values.api.credentialsSecret }}
credentials: {{ quote . }}
{{- end }}
{{- with $values.filesSecret }}
files: {{ quote . }}
{{- end }}
{{- if ($values.bankDatabase).connection }}
bank-database: {{ required "the database needs bankDatabase.secret" $values.bankDatabase.secret | quote }}
{{- end }}
{{- if and $values.nodeKeySecret (ne .role "replica") }}
node-key: {{ quote $values.nodeKeySecret }}
{{- end }}
{{- end }}

{{- define "syndic.nodeContainer" -}}
{{- $secrets := include "syndic.secrets" . | fromYaml -}}
{{ include "syndic.container" . }}
workingDir: /var/lib/syndic
env:
  - { name: SYNDIC_CONFIG, value: /etc/syndic/config/node.toml }
  - { name: RCLONE_CONFIG, value: /dev/null }
  {{- /* Not in node.toml, because a running pod gets a changed ConfigMap but no new mounts. */}}
  {{- if hasKey $secrets "node-key" }}
  - { name: SYNDIC_NODE_NODE_KEY, value: /etc/syndic/node-key/node.key }
  {{- end }}
  {{- if $secrets.credentials }}
  - { name: SYNDIC_NODE_CREDENTIALS, value: /etc/syndic/credentials/credentials.json }
  {{- end }}
  {{- with (.top.Values.bankDatabase).connection }}
  - { name: SYNDIC_NODE_BANK_DATABASE, value: {{ quote . }} }
  - { name: SYNDIC_NODE_BANK_DATABASE_PASSWORD, value: /etc/syndic/bank-database/password }
  {{- end }}
volumeMounts:
  - { name: data, mountPath: /var/lib/syndic }
  {{- if ne .role "replica" }}
  - { name: journal, mountPath: /var/lib/syndic-journal }
  {{- end }}
  - { name: tmp, mountPath: /tmp }
  {{- range concat (list "config" "genesis") (keys $secrets | sortAlpha) }}
  - { name: {{ . }}, mountPath: /etc/syndic/{{ . }}, readOnly: true }
  {{- end }}
{{- end }}

{{/* A role's ConfigMap and StatefulSet. */}}
{{- define "syndic.node" -}}
{{- $values := .top.Values }}
{{- $isReplica := eq .role "replica" }}
{{- $annotations := .own.podAnnotations | default dict | deepCopy }}
{{- $_ := set $annotations "kubectl.kubernetes.io/default-container" "node" }}
{{- if $isReplica }}
{{- $_ := set $annotations "syndic/config" (include "syndic.config" . | sha256sum) }}
{{- else }}
{{- $_ := set $annotations "backup.velero.io/backup-volumes-excludes" "journal" }}
{{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "syndic.metadata" . | nindent 2 }}
data:
  node.toml: |
    {{- include "syndic.config" . | nindent 4 }}
  prepare.sh: |
    {{- .top.Files.Get "files/prepare.sh" | trim | nindent 4 }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "syndic.metadata" . | nindent 2 }}
spec:
  serviceName: {{ .top.Release.Name }}-pods
  replicas: {{ $isReplica | ternary $values.replicas.count 1 }}
  podManagementPolicy: Parallel
  # Only the operator restarts a machine that can vote, because the other validators may need it for their quorum.
  updateStrategy: { type: {{ and $isReplica (not .own.maintenance) | ternary "RollingUpdate" "OnDelete" }} }
  selector:
    matchLabels:
      {{- include "syndic.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "syndic.podLabels" . | nindent 8 }}
      annotations:
        {{- toYaml $annotations | nindent 8 }}
    spec:
      {{- include "syndic.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: 60
      initContainers:
        - name: prepare
          command:
            - bash
            - /etc/syndic/config/prepare.sh
            - {{ .role }}
            - --institution={{ $values.institution }}
            {{- if eq .role "validator" }}
            - {{ print "--name=" ($values.name | default $values.institution) | quote }}
            - --operator-threshold={{ $values.operatorThreshold }}
            {{- range $values.operatorKeys }}
            - --operator-key={{ . }}
            {{- end }}
            {{- else if $isReplica }}
            - --upstream={{ include "syndic.upstream" .top }}
            {{- end }}
          {{- include "syndic.nodeContainer" . | nindent 10 }}
      containers:
        - name: node
          {{- include "syndic.nodeContainer" . | nindent 10 }}
          {{- if and $isReplica $values.backup.enabled }}
          envFrom:
            - secretRef: { name: {{ quote $values.backup.secret }} }
          {{- end }}
          ports:
            - { name: peer, containerPort: 7000 }
            - { name: api, containerPort: 7443 }
            - { name: metrics, containerPort: 7300 }
          readinessProbe:
            httpGet: { path: {{ .own.readinessPath | default "/health/ready" }}, port: metrics }
            periodSeconds: 2
            timeoutSeconds: 2
          {{- if .own.maintenance }}
          command: [bash, -c, "trap 'exit 0' TERM; sleep infinity & wait"]
          {{- else }}
          command: [syndic-node, run]
          # Loading a large state can take up to an hour.
          startupProbe:
            httpGet: { path: /health/live, port: metrics }
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 720
          livenessProbe:
            httpGet: { path: /health/live, port: metrics }
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 12
          {{- end }}
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: config, configMap: { name: {{ .top.Release.Name }}-{{ .role }} } }
        - { name: genesis, configMap: { name: {{ quote $values.genesisConfigMap }}, optional: true } }
        {{- range $volume, $secret := include "syndic.secrets" . | fromYaml }}
        {{- include "syndic.secret" (list $volume $secret) | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    {{- include "syndic.claim" (list "data" .own.data) | nindent 4 }}
    {{- if not $isReplica }}
    {{- include "syndic.claim" (list "journal" .own.journal) | nindent 4 }}
    {{- end }}
{{- end }}

{{/* The Service through which other nodes reach the validator or the standby. */}}
{{- define "syndic.peerService" }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "syndic.metadata" . | nindent 2 }}
  annotations: {{ toJson .own.service.annotations }}
spec:
  {{- include "syndic.serviceType" .own.service | nindent 2 }}
  # A node is not ready until its peers have reached it.
  publishNotReadyAddresses: true
  selector:
    {{- include "syndic.selector" . | nindent 4 }}
  ports:
    - { name: peer, port: 7000, targetPort: peer }
{{- end }}

{{/* Lets a drain evict only one pod of a group at a time. */}}
{{- define "syndic.disruptionBudget" }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "syndic.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  {{- with .own.unhealthyPodEvictionPolicy }}
  unhealthyPodEvictionPolicy: {{ . }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "syndic.selector" (dict "top" .top) | nindent 6 }}
      syndic/group: {{ include "syndic.group" . }}
{{- end }}
