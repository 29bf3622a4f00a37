{{- /* A ReadWriteOncePod volume admits no second pod, so the job runs the backup in the replica's pod. */}}
{{- if .Values.backup.enabled }}
{{- if not .Values.replicas.count }}
{{- fail "backups need a replica, so that the backup job has no access to a vote key: set replicas.count" }}
{{- end }}
{{- if not .Values.backup.recipients }}
{{- fail "backups need backup.recipients: at least one age public key" }}
{{- end }}
{{- $image := required "backups need backup.kubectlImage" .Values.backup.kubectlImage }}
{{- $backup := dict "top" . "role" "backup" "own" .Values.backup "image" $image }}
{{- $pod := printf "%s-replica-0" .Release.Name -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "syndic.metadata" $backup | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "syndic.metadata" $backup | nindent 2 }}
rules:
  - { apiGroups: [""], resources: [pods], resourceNames: [{{ $pod }}], verbs: [get] }
  - { apiGroups: [""], resources: [pods/exec], resourceNames: [{{ $pod }}], verbs: [create, get] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "syndic.metadata" $backup | nindent 2 }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ .Release.Name }}-backup }
subjects:
  - { kind: ServiceAccount, name: {{ .Release.Name }}-backup, namespace: {{ quote .Release.Namespace }} }
---
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "syndic.metadata" $backup | nindent 2 }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # The backup goes on if the job loses its connection, so a retry would run beside it.
      backoffLimit: 0
      activeDeadlineSeconds: 43500
      template:
        metadata:
          labels:
            {{- include "syndic.podLabels" $backup | nindent 12 }}
          annotations: {{ .Values.backup.podAnnotations | default dict | toJson }}
        spec:
          {{- include "syndic.pod" $backup | nindent 10 }}
          restartPolicy: Never
          containers:
            - name: backup
              {{- include "syndic.container" $backup | nindent 14 }}
              command: [kubectl, exec, {{ $pod }}, --container=node, --]
              # A backup that hangs would keep the node from deleting obsolete files.
              args:
                - timeout
                - 12h
                - nice
                - syndic-backup
                - {{ required "backups need backup.destination" .Values.backup.destination | quote }}
                {{- range .Values.backup.recipients }}
                - {{ . }}
                {{- end }}
{{- end }}
