{{- define "syndic.upstream" -}}
{{ required "replicas need validator.nodeKey: take node_key from the validator's institution.json" .Values.validator.nodeKey }}@{{ .Release.Name }}-validator:7000
{{- if and .Values.standby.enabled .Values.standby.linkKey }},{{ .Values.standby.linkKey }}@{{ .Release.Name }}-standby:7000{{ end }}
{{- end }}

{{- define "syndic.peers" -}}
{{- $items := list }}
{{- range $code, $address := . }}{{ $items = append $items (printf "%s=%s" $code $address) }}{{ end }}
{{- join "," $items }}
{{- end }}

{{/* A role's node.toml. There is no plain API on loopback, which would give every sidecar full access. */}}
{{- define "syndic.config" -}}
{{- $values := .top.Values }}
{{- $release := .top.Release.Name -}}
institution = {{ quote $values.institution }}
genesis = "/var/lib/syndic/genesis.json"
data = "/var/lib/syndic/data"
node_key = "/var/lib/syndic/node.key"
founder = {{ and $values.founder (eq .role "validator") }}
listen = "0.0.0.0:7000"
api = "0.0.0.0:7443"
metrics = "0.0.0.0:7300"
tls_certificate = "/etc/syndic/tls/tls.crt"
tls_key = "/etc/syndic/tls/tls.key"
credentials = "/var/lib/syndic/credentials.json"
{{- if eq .role "replica" }}
upstream = {{ include "syndic.upstream" .top | quote }}
{{- else }}
{{- $peers := omit $values.peers $values.institution }}
{{- $standbyPeers := omit $values.standbyPeers $values.institution }}
{{- if eq .role "standby" }}
{{- $_ := set $peers $values.institution (printf "%s-validator:7000" $release) }}
link_key = "/var/lib/syndic/link.key"
{{- else if $values.standby.enabled }}
{{- $_ := set $standbyPeers $values.institution (printf "%s-standby:7000" $release) }}
{{- end }}
journal = "/var/lib/syndic-journal"
peers = {{ include "syndic.peers" $peers | quote }}
standby_peers = {{ include "syndic.peers" $standbyPeers | quote }}
replicas = {{ join "," $values.replicas.keys | quote }}
{{- with .own.advertise }}
advertise = {{ join "," . | quote }}
{{- end }}
{{- end }}
{{- $settings := mergeOverwrite (dict "log_format" "json") $values.settings .own.settings }}
{{- with ($values.public).url }}
{{- if or $settings.public $settings.public_url }}{{ fail "public.url replaces the settings public and public_url: remove them" }}{{ end }}
{{- $_ := merge $settings (dict "public" "0.0.0.0:8443" "public_url" .) }}
{{- end }}
{{- range $key, $value := $settings }}
{{ $key }} = {{ toJson $value }}
{{- end }}
{{- end }}

{{- define "syndic.bridgeConfig" -}}
nodes = ["https://{{ .Release.Name }}-api:7443"]
token_file = "/etc/syndic/bridge/token"
ca = "/etc/syndic/bridge/ca.pem"
data = "/var/lib/syndic-bridge/cursors"
metrics = "0.0.0.0:9464"

{{ required "the bridge needs bridge.sinks" .Values.bridge.sinks }}
{{- end }}

{{- define "syndic.gatewayConfig" -}}
{{- $own := .Values.gateway }}
{{- if not (and $own.otherBanks $own.currencies) }}{{ fail "the gateway needs gateway.otherBanks and gateway.currencies" }}{{ end }}
{{- $sealing := list }}
{{- range $own.sealingKeys }}{{ $sealing = append $sealing (printf "/etc/syndic/gateway/%s" .) }}{{ end -}}
bank = {{ quote .Values.institution }}
other_banks = {{ toJson $own.otherBanks }}
metrics = "0.0.0.0:9400"

[currencies]
{{- range $code, $decimals := $own.currencies }}
{{ quote $code }} = {{ int $decimals }}
{{- end }}

[shared]
nodes = ["https://{{ .Release.Name }}-api:7443"]
token_file = "/etc/syndic/gateway/token"
ca = "/etc/syndic/gateway/ca.pem"
settlement_account = {{ required "the gateway needs gateway.settlementAccount" $own.settlementAccount | quote }}
key_file = "/etc/syndic/gateway/settlement.key"
sealing_key_files = {{ toJson $sealing }}
all_events = {{ $own.allEvents }}

{{ required "the gateway needs gateway.tables" $own.tables }}
{{- end }}
