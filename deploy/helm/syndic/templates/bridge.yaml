{{- if .Values.bridge.enabled }}
{{- $bridge := dict "top" . "role" "bridge" "own" .Values.bridge }}
{{- $config := include "syndic.bridgeConfig" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "syndic.metadata" $bridge | nindent 2 }}
data:
  bridge.toml: |
    {{- $config | nindent 4 }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "syndic.metadata" $bridge | nindent 2 }}
spec:
  serviceName: {{ .Release.Name }}-pods
  replicas: 1
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "syndic.selector" $bridge | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "syndic.podLabels" $bridge | nindent 8 }}
      annotations:
        {{- merge (dict "syndic/config" (sha256sum $config)) (.Values.bridge.podAnnotations | default dict) | toYaml | nindent 8 }}
    spec:
      {{- include "syndic.pod" $bridge | nindent 6 }}
      containers:
        - name: bridge
          {{- include "syndic.container" $bridge | nindent 10 }}
          command: [syndic-bridge, run, --config, /etc/syndic/config/bridge.toml]
          workingDir: /var/lib/syndic-bridge
          ports:
            - { name: metrics, containerPort: 9464 }
          readinessProbe:
            httpGet: { path: /metrics, port: metrics }
            timeoutSeconds: 10
          volumeMounts:
            - { name: data, mountPath: /var/lib/syndic-bridge }
            - { name: config, mountPath: /etc/syndic/config, readOnly: true }
            - { name: secret, mountPath: /etc/syndic/bridge, readOnly: true }
      volumes:
        - { name: config, configMap: { name: {{ .Release.Name }}-bridge } }
        {{- include "syndic.secret" (list "secret" .Values.bridge.secret) | nindent 8 }}
  volumeClaimTemplates:
    {{- include "syndic.claim" (list "data" .Values.bridge.data) | nindent 4 }}
{{- end }}
