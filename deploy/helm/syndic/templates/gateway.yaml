{{- if .Values.gateway.enabled }}
{{- $gateway := dict "top" . "role" "gateway" "own" .Values.gateway }}
{{- $config := include "syndic.gatewayConfig" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "syndic.metadata" $gateway | nindent 2 }}
data:
  gateway.toml: |
    {{- $config | nindent 4 }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "syndic.metadata" $gateway | nindent 2 }}
  annotations: {{ toJson .Values.gateway.service.annotations }}
spec:
  {{- include "syndic.serviceType" .Values.gateway.service | nindent 2 }}
  # No gateway is ready while the shared ledger is unreachable, but each still takes payments and reports their states.
  publishNotReadyAddresses: true
  selector:
    {{- include "syndic.selector" $gateway | nindent 4 }}
  ports:
    - { name: gateway, port: 7400, targetPort: gateway }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "syndic.metadata" $gateway | nindent 2 }}
spec:
  serviceName: {{ .Release.Name }}-pods
  replicas: {{ int .Values.gateway.count }}
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "syndic.selector" $gateway | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "syndic.podLabels" $gateway | nindent 8 }}
      annotations:
        {{- merge (dict "syndic/config" (sha256sum $config)) (.Values.gateway.podAnnotations | default dict) | toYaml | nindent 8 }}
    spec:
      {{- include "syndic.pod" $gateway | nindent 6 }}
      containers:
        - name: gateway
          {{- include "syndic.container" $gateway | nindent 10 }}
          command: [syndic-gateway, run, --config, /etc/syndic/config/gateway.toml]
          workingDir: /etc/syndic/config
          env:
            # Read only if a key file is protected.
            - { name: SYNDIC_PASSPHRASE_FILE, value: /etc/syndic/gateway/passphrase }
          ports:
            - { name: gateway, containerPort: 7400 }
            - { name: metrics, containerPort: 9400 }
          startupProbe:
            httpGet: { path: /health/live, port: metrics }
            failureThreshold: 30
          livenessProbe:
            httpGet: { path: /health/live, port: metrics }
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /health/ready, port: metrics }
            timeoutSeconds: 10
          volumeMounts:
            - { name: config, mountPath: /etc/syndic/config, readOnly: true }
            - { name: secret, mountPath: /etc/syndic/gateway, readOnly: true }
      volumes:
        - { name: config, configMap: { name: {{ .Release.Name }}-gateway } }
        {{- include "syndic.secret" (list "secret" .Values.gateway.secret) | nindent 8 }}
{{- include "syndic.disruptionBudget" $gateway }}
{{- end }}
