apiVersion: v1
kind: Service
metadata:
  {{- include "syndic.metadata" (dict "top" . "name" "api") | nindent 2 }}
  annotations: {{ toJson .Values.api.service.annotations }}
spec:
  {{- include "syndic.serviceType" .Values.api.service | nindent 2 }}
  selector:
    {{- include "syndic.selector" (dict "top" .) | nindent 4 }}
    # Clients move to the replicas once these are admitted.
    syndic/group: {{ if and .Values.replicas.count .Values.replicas.keys }}replica{{ else }}voter{{ end }}
  ports:
    - { name: api, port: 7443, targetPort: api }
    {{- range $name, $port := .Values.api.extraPorts }}
    - { name: {{ quote $name }}, port: {{ $port }} }
    {{- end }}
---
# Gives each pod a DNS name, and lets Prometheus find the pods that are not ready too.
apiVersion: v1
kind: Service
metadata:
  {{- include "syndic.metadata" (dict "top" . "name" "pods") | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "syndic.selector" (dict "top" .) | nindent 4 }}
  ports:
    - { name: metrics, port: 7300, targetPort: metrics }
