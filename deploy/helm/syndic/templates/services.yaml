apiVersion: v1
kind: Service
metadata:
  {{- include "syndic.metadata" (dict "top" . "name" "api") | nindent 2 }}
  annotations: {{ toJson .Values.api.service.annotations }}
spec:
  {{- include "syndic.serviceType" .Values.api.service | nindent 2 }}
  selector:
    {{- include "syndic.selector" (dict "top" .) | nindent 4 }}
    syndic/group: {{ include "syndic.servingGroup" . }}
  ports:
    - { name: api, port: 7443, targetPort: api }
    {{- range $name, $port := .Values.api.extraPorts }}
    - { name: {{ quote $name }}, port: {{ $port }} }
    {{- end }}
{{- if (.Values.public).url }}
{{- $service := required "public.url needs public.service: upgrade with --reset-then-reuse-values" .Values.public.service }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "syndic.metadata" (dict "top" . "name" "public") | nindent 2 }}
  annotations: {{ toJson $service.annotations }}
spec:
  {{- include "syndic.serviceType" $service | nindent 2 }}
  selector:
    {{- include "syndic.selector" (dict "top" .) | nindent 4 }}
    syndic/group: {{ include "syndic.servingGroup" . }}
  ports:
    - { name: public, port: 443, targetPort: 8443 }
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
