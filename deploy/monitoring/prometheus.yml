# An example Prometheus configuration for Syndic nodes and gateways. See docs/operate/monitor.md.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

# Prometheus sends no notifications without an Alertmanager.
# alerting:
#   alertmanagers:
#     - static_configs:
#         - targets: ["127.0.0.1:9093"]

scrape_configs:
  # The alert rules and the dashboard select this job name.
  - job_name: syndic
    # If `metrics` in node.toml begins with https://:
    # scheme: https
    # tls_config:
    #   ca_file: /etc/prometheus/syndic-ca.pem
    static_configs:
      # The `metrics` address of each node.
      - targets: ["127.0.0.1:7300"]

  - job_name: syndic-gateway
    static_configs:
      # The `metrics` address of each gateway, such as "127.0.0.1:9400".
      - targets: []
