# Prometheus alert rules for Syndic nodes. They expect the scrape job to be named "syndic".
groups:
  - name: syndic
    rules:
      - alert: SyndicQuorumLost
        expr: syndic_quorum_weight_connected{job="syndic"} < syndic_quorum_weight_required{job="syndic"}
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is not connected to a quorum of validators"
          runbook: docs/operate/alerts.md#syndicquorumlost
