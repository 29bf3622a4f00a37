# Unit tests of the alert rules: promtool test rules deploy/monitoring/alerts-test.yml
#
# Samples are one minute apart. Each alert must be silent at first, and later fire for the instance "bad" alone.
# The other instances stay just within the threshold, recover in time, or are exempt from the rule.
rule_files:
  - alerts.yml
evaluation_interval: 1m
tests:
  - name: SyndicNodeDown
    interval: 1m
    input_series:
      - series: up{job="syndic", instance="bad"}
        values: 1 0x10
      - series: up{job="syndic", instance="good"}
        values: 1 0 1x10
    alert_rule_test:
      - alertname: SyndicNodeDown
        eval_time: 0m
        exp_alerts: []
      - alertname: SyndicNodeDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, job: syndic, instance: bad}
            exp_annotations:
              summary: "Prometheus cannot scrape bad"
              runbook: docs/operate/alerts.md#syndicnodedown

  - name: SyndicQuorumLost
    interval: 1m
    input_series:
      - series: syndic_quorum_weight_connected{job="syndic", instance="bad"}
        values: 4 2x10
      - series: syndic_quorum_weight_required{job="syndic", instance="bad"}
        values: 3x10
      - series: syndic_quorum_weight_connected{job="syndic", instance="good"}
        values: 4 3x10
      - series: syndic_quorum_weight_required{job="syndic", instance="good"}
        values: 3x10
    alert_rule_test:
      - alertname: SyndicQuorumLost
        eval_time: 1m
        exp_alerts: []
      - alertname: SyndicQuorumLost
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, job: syndic, instance: bad}
            exp_annotations:
              summary: "bad is not connected to a quorum of validators"
              runbook: docs/operate/alerts.md#syndicquorumlost

  - name: SyndicChainStalled
    interval: 1m
    input_series:
      - series: syndic_height{job="syndic", instance="bad"}
        values: 1 2 3x10
      - series: up{job="syndic", instance="bad"}
        values: 1x12
      - series: syndic_height{job="syndic", instance="good"}
        values: 1+4x12
      - series: up{job="syndic", instance="good"}
        values: 1x12
      - series: syndic_height{job="syndic", instance="down"}
        values: 1 2 3 3 3 3 stale
      - series: up{job="syndic", instance="down"}
        values: 1x5 0x6
    alert_rule_test:
      - alertname: SyndicChainStalled
        eval_time: 0m
        exp_alerts: []
      - alertname: SyndicChainStalled
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, job: syndic, instance: bad}
            exp_annotations:
              summary: "bad has executed no block for 3 minutes"
              runbook: docs/operate/alerts.md#syndicchainstalled

  - name: SyndicNodeFault
    interval: 1m
    input_series:
      - series: syndic_fault{job="syndic", instance="bad"}
        values: 0 1x10
      - series: syndic_fault{job="syndic", instance="good"}
        values: 0x10
    alert_rule_test:
      - alertname: SyndicNodeFault
        eval_time: 1m
        exp_alerts: []
      - alertname: SyndicNodeFault
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, job: syndic, instance: bad}
            exp_annotations:
              summary: "bad has stopped work because of a fault"
              runbook: docs/operate/alerts.md#syndicnodefault

  - name: SyndicNodeProblem
    interval: 1m
    input_series:
      - series: syndic_problem{job="syndic", instance="bad"}
        values: 0 1x10
      - series: syndic_quorum_weight_connected{job="syndic", instance="bad"}
        values: 4x10
      - series: syndic_quorum_weight_required{job="syndic", instance="bad"}
        values: 3x10
      - series: syndic_problem{job="syndic", instance="good"}
        values: 0 1 0x10
      - series: syndic_quorum_weight_connected{job="syndic", instance="good"}
        values: 4x10
      - series: syndic_quorum_weight_required{job="syndic", instance="good"}
        values: 3x10
      - series: syndic_problem{job="syndic", instance="no-quorum"}
        values: 1x10
      - series: syndic_quorum_weight_connected{job="syndic", instance="no-quorum"}
        values: 2x10
      - series: syndic_quorum_weight_required{job="syndic", instance="no-quorum"}
        values: 3x10
    alert_rule_test:
      - alertname: SyndicNodeProblem
        eval_time: 0m
        exp_alerts: []
      - alertname: SyndicNodeProblem
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, job: syndic, instance: bad}
            exp_annotations:
              summary: "The status of bad reports a problem"
              runbook: docs/operate/alerts.md#syndicnodeproblem

  - name: SyndicNodeBehind
    interval: 1m
    input_series:
      - series: syndic_synced{job="syndic", instance="bad"}
        values: 0x10
      - series: syndic_problem{job="syndic", instance="bad"}
        values: 0x10
      - series: syndic_synced{job="syndic", instance="good"}
        values: 0 0 0 1x10
      - series: syndic_problem{job="syndic", instance="good"}
        values: 0x10
      - series: syndic_synced{job="syndic", instance="with-problem"}
        values: 0x10
      - series: syndic_problem{job="syndic", instance="with-problem"}
        values: 1x10
    alert_rule_test:
      - alertname: SyndicNodeBehind
        eval_time: 4m
        exp_alerts: []
      - alertname: SyndicNodeBehind
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "bad is more than 2 blocks behind the network"
              runbook: docs/operate/alerts.md#syndicnodebehind

  - name: SyndicNodeRestarting
    interval: 1m
    input_series:
      - series: process_start_time_seconds{job="syndic", instance="bad"}
        values: 0 60 120 180x10
      - series: process_start_time_seconds{job="syndic", instance="good"}
        values: 0 60 120x10
    alert_rule_test:
      - alertname: SyndicNodeRestarting
        eval_time: 1m
        exp_alerts: []
      - alertname: SyndicNodeRestarting
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "bad has restarted at least 3 times in 30 minutes"
              runbook: docs/operate/alerts.md#syndicnoderestarting

  - name: SyndicNodeWarning
    interval: 1m
    input_series:
      - series: syndic_warnings{job="syndic", instance="bad"}
        values: 1x15
      - series: syndic_warnings{job="syndic", instance="good"}
        values: 1x5 0x10
    alert_rule_test:
      - alertname: SyndicNodeWarning
        eval_time: 9m
        exp_alerts: []
      - alertname: SyndicNodeWarning
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "The status of bad lists warnings"
              runbook: docs/operate/alerts.md#syndicnodewarning

  - name: SyndicPeerDisconnected
    interval: 1m
    input_series:
      - series: syndic_peer_connected{job="syndic", instance="bad", peer="CD"}
        values: 0x15
      - series: syndic_peer_connected{job="syndic", instance="good", peer="CD"}
        values: 0x5 1x10
    alert_rule_test:
      - alertname: SyndicPeerDisconnected
        eval_time: 9m
        exp_alerts: []
      - alertname: SyndicPeerDisconnected
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad, peer: CD}
            exp_annotations:
              summary: "bad is not connected to CD"
              runbook: docs/operate/alerts.md#syndicpeerdisconnected

  - name: SyndicNotVoting
    interval: 1m
    input_series:
      - series: syndic_voting{job="syndic", instance="bad"}
        values: 1 0x10
      - series: syndic_build_info{job="syndic", instance="bad", institution="AB"}
        values: 1x90
      - series: syndic_validator_leader_slots{job="syndic", instance="bad", validator="AB"}
        values: 5x10
      - series: syndic_voting{job="syndic", instance="good"}
        values: 1 0 1x10
      - series: syndic_build_info{job="syndic", instance="good", institution="CD"}
        values: 1x90
      - series: syndic_validator_leader_slots{job="syndic", instance="good", validator="CD"}
        values: 5x10
      - series: syndic_voting{job="syndic", instance="observer"}
        values: 0x10
      - series: syndic_build_info{job="syndic", instance="observer", institution="YZ"}
        values: 1x10
      - series: syndic_validator_leader_slots{job="syndic", instance="observer", validator="AB"}
        values: 5x10
      - series: syndic_voting{job="syndic", instance="standby"}
        values: 0x10
      - series: syndic_role{job="syndic", instance="standby", role="standby"}
        values: 1x10
      - series: syndic_role{job="syndic", instance="bad", role="standby"}
        values: 0x10
      - series: syndic_build_info{job="syndic", instance="standby", institution="AB"}
        values: 1x10
      - series: syndic_validator_leader_slots{job="syndic", instance="standby", validator="AB"}
        values: 5x10
    alert_rule_test:
      - alertname: SyndicNotVoting
        eval_time: 1m
        exp_alerts: []
      - alertname: SyndicNotVoting
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical, job: syndic, instance: bad}
            exp_annotations:
              summary: "bad is in the validator set but does not vote"
              runbook: docs/operate/alerts.md#syndicnotvoting

  - name: SyndicLeftValidatorSet
    interval: 1m
    input_series:
      - series: syndic_voting{job="syndic", instance="bad"}
        values: 1 0x10
      - series: syndic_build_info{job="syndic", instance="bad", institution="AB"}
        values: 1x90
      - series: syndic_validator_leader_slots{job="syndic", instance="bad", validator="AB"}
        values: 5 stale
      - series: syndic_validator_leader_slots{job="syndic", instance="bad", validator="CD"}
        values: 5x10
      - series: syndic_voting{job="syndic", instance="good"}
        values: 1 0x10
      - series: syndic_build_info{job="syndic", instance="good", institution="AB"}
        values: 1x90
      - series: syndic_validator_leader_slots{job="syndic", instance="good", validator="AB"}
        values: 5x10
      - series: syndic_validator_leader_slots{job="syndic", instance="good", validator="CD"}
        values: 5x10
      - series: syndic_voting{job="syndic", instance="observer"}
        values: 0x10
      - series: syndic_build_info{job="syndic", instance="observer", institution="YZ"}
        values: 1x10
    alert_rule_test:
      - alertname: SyndicLeftValidatorSet
        eval_time: 4m
        exp_alerts: []
      - alertname: SyndicLeftValidatorSet
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "bad voted in the last 24 hours but is no longer in the validator set"
              runbook: docs/operate/alerts.md#syndicleftvalidatorset

  - name: SyndicMissedProposals
    interval: 1m
    input_series:
      - series: syndic_build_info{job="syndic", instance="bad", institution="AB"}
        values: 1x90
      - series: syndic_validator_leader_slots{job="syndic", instance="bad", validator="AB"}
        values: 0+10x12 0+10x12
      - series: syndic_validator_missed_proposals{job="syndic", instance="bad", validator="AB"}
        values: 0+3x12 0+3x12
      - series: syndic_validator_leader_slots{job="syndic", instance="bad", validator="CD"}
        values: 0+10x25
      - series: syndic_validator_missed_proposals{job="syndic", instance="bad", validator="CD"}
        values: 0+10x25
      - series: syndic_build_info{job="syndic", instance="good", institution="AB"}
        values: 1x90
      - series: syndic_validator_leader_slots{job="syndic", instance="good", validator="AB"}
        values: 0+10x12 0+10x12
      - series: syndic_validator_missed_proposals{job="syndic", instance="good", validator="AB"}
        values: 0+1x12 0+1x12
      - series: syndic_validator_leader_slots{job="syndic", instance="good", validator="CD"}
        values: 0+10x25
      - series: syndic_validator_missed_proposals{job="syndic", instance="good", validator="CD"}
        values: 0+10x25
    alert_rule_test:
      - alertname: SyndicMissedProposals
        eval_time: 4m
        exp_alerts: []
      - alertname: SyndicMissedProposals
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad, validator: AB}
            exp_annotations:
              summary: "Validator AB misses more than 20% of its leader slots"
              runbook: docs/operate/alerts.md#syndicmissedproposals

  - name: SyndicClockOffset
    interval: 1m
    input_series:
      - series: syndic_clock_offset_seconds{job="syndic", instance="bad"}
        values: -0.3x10
      - series: syndic_clock_offset_seconds{job="syndic", instance="good"}
        values: 0.15x10
    alert_rule_test:
      - alertname: SyndicClockOffset
        eval_time: 4m
        exp_alerts: []
      - alertname: SyndicClockOffset
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "The clock of bad differs from its peers' by more than 200 ms"
              runbook: docs/operate/alerts.md#syndicclockoffset

  - name: SyndicEquivocation
    interval: 1m
    input_series:
      - series: syndic_evidence_seen_total{job="syndic", instance="bad"}
        values: 0 0 1x10
      - series: syndic_evidence_seen_total{job="syndic", instance="good"}
        values: 1 1 0x10
    alert_rule_test:
      - alertname: SyndicEquivocation
        eval_time: 1m
        exp_alerts: []
      - alertname: SyndicEquivocation
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "bad has seen a validator sign conflicting messages"
              runbook: docs/operate/alerts.md#syndicequivocation

  - name: SyndicProtocolUnsupported
    interval: 1m
    input_series:
      - series: syndic_protocol_wanted{job="syndic", instance="bad"}
        values: 4x10
      - series: syndic_protocol_known{job="syndic", instance="bad"}
        values: 3x10
      - series: syndic_protocol_wanted{job="syndic", instance="good"}
        values: 3x10
      - series: syndic_protocol_known{job="syndic", instance="good"}
        values: 3x10
    alert_rule_test:
      - alertname: SyndicProtocolUnsupported
        eval_time: 4m
        exp_alerts: []
      - alertname: SyndicProtocolUnsupported
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "bad does not support the approved protocol version 4"
              runbook: docs/operate/alerts.md#syndicprotocolunsupported

  - name: SyndicRevealLinksLow
    interval: 1m
    input_series:
      - series: syndic_reveal_links_left{job="syndic", instance="bad"}
        values: 2000000-150x200
      - series: syndic_epoch{job="syndic", instance="bad"}
        values: 0x200
      - series: syndic_reveal_links_left{job="syndic", instance="good"}
        values: 2000000-1x200
      - series: syndic_epoch{job="syndic", instance="good"}
        values: 0x200
      - series: syndic_reveal_links_left{job="syndic", instance="with-epochs"}
        values: 2000000-150x200
      - series: syndic_epoch{job="syndic", instance="with-epochs"}
        values: 1x59 2x59 3x59 4x59
    alert_rule_test:
      - alertname: SyndicRevealLinksLow
        eval_time: 119m
        exp_alerts: []
      - alertname: SyndicRevealLinksLow
        eval_time: 180m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "bad expects a reveal chain to run out within 14 days"
              runbook: docs/operate/alerts.md#syndicreveallinkslow

  - name: SyndicDiskAlmostFull
    interval: 1m
    input_series:
      - series: syndic_disk_free_bytes{job="syndic", instance="bad"}
        values: 1000000000x10
      - series: syndic_disk_free_bytes{job="syndic", instance="good"}
        values: 1100000000x10
    alert_rule_test:
      - alertname: SyndicDiskAlmostFull
        eval_time: 0m
        exp_alerts: []
      - alertname: SyndicDiskAlmostFull
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, job: syndic, instance: bad}
            exp_annotations:
              summary: "bad has less than 1 GiB of free disk space"
              runbook: docs/operate/alerts.md#syndicdiskalmostfull

  - name: SyndicDiskFilling
    interval: 1m
    input_series:
      - series: syndic_disk_free_bytes{job="syndic", instance="bad"}
        values: 50000000000-10000000x90
      - series: syndic_disk_free_bytes{job="syndic", instance="good"}
        values: 50000000000-5000000x90
    alert_rule_test:
      - alertname: SyndicDiskFilling
        eval_time: 59m
        exp_alerts: []
      - alertname: SyndicDiskFilling
        eval_time: 70m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "The disk of bad will be full within 4 days"
              runbook: docs/operate/alerts.md#syndicdiskfilling

  - name: SyndicDiskSlow
    interval: 1m
    input_series:
      - series: syndic_journal_write_seconds_bucket{job="syndic", instance="bad", le="0.25"}
        values: 0+950x20
      - series: syndic_journal_write_seconds_bucket{job="syndic", instance="bad", le="0.5"}
        values: 0+1000x20
      - series: syndic_journal_write_seconds_bucket{job="syndic", instance="bad", le="+Inf"}
        values: 0+1000x20
      - series: syndic_journal_write_seconds_bucket{job="syndic", instance="good", le="0.25"}
        values: 0+995x20
      - series: syndic_journal_write_seconds_bucket{job="syndic", instance="good", le="0.5"}
        values: 0+1000x20
      - series: syndic_journal_write_seconds_bucket{job="syndic", instance="good", le="+Inf"}
        values: 0+1000x20
    alert_rule_test:
      - alertname: SyndicDiskSlow
        eval_time: 9m
        exp_alerts: []
      - alertname: SyndicDiskSlow
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "More than 1% of vote journal writes on bad take over 250 ms"
              runbook: docs/operate/alerts.md#syndicdiskslow

  - name: SyndicOpenFilesHigh
    interval: 1m
    input_series:
      - series: syndic_open_files{job="syndic", instance="bad"}
        values: 850x10
      - series: syndic_open_files_max{job="syndic", instance="bad"}
        values: 1024x10
      - series: syndic_open_files{job="syndic", instance="good"}
        values: 800x10
      - series: syndic_open_files_max{job="syndic", instance="good"}
        values: 1024x10
    alert_rule_test:
      - alertname: SyndicOpenFilesHigh
        eval_time: 4m
        exp_alerts: []
      - alertname: SyndicOpenFilesHigh
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "bad uses more than 80% of its open file limit"
              runbook: docs/operate/alerts.md#syndicopenfileshigh

  - name: SyndicStateNearlyFull
    interval: 1m
    input_series:
      - series: syndic_state_quota_used{job="syndic", instance="bad"}
        values: 910x20
      - series: syndic_state_entries_max{job="syndic", instance="bad"}
        values: 1000x20
      - series: syndic_state_quota_used{job="syndic", instance="good"}
        values: 890x20
      - series: syndic_state_entries_max{job="syndic", instance="good"}
        values: 1000x20
    alert_rule_test:
      - alertname: SyndicStateNearlyFull
        eval_time: 14m
        exp_alerts: []
      - alertname: SyndicStateNearlyFull
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "More than 90% of the state quota on bad is used"
              runbook: docs/operate/alerts.md#syndicstatenearlyfull

  - name: SyndicLogLinesDropped
    interval: 1m
    input_series:
      - series: syndic_log_lines_dropped_total{job="syndic", instance="bad"}
        values: 0x10
      - series: syndic_access_log_lines_dropped_total{job="syndic", instance="bad"}
        values: 0 0 3x10
      - series: syndic_log_lines_dropped_total{job="syndic", instance="good"}
        values: 7x10
      - series: syndic_access_log_lines_dropped_total{job="syndic", instance="good"}
        values: 7x10
    alert_rule_test:
      - alertname: SyndicLogLinesDropped
        eval_time: 1m
        exp_alerts: []
      - alertname: SyndicLogLinesDropped
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "bad has dropped lines of its log or access log"
              runbook: docs/operate/alerts.md#syndicloglinesdropped

  - name: SyndicCertificateExpiring
    interval: 1m
    input_series:
      - series: syndic_tls_certificate_expiry_timestamp_seconds{job="syndic", instance="bad", listener="api"}
        values: 1728000x10
      - series: syndic_tls_certificate_expiry_timestamp_seconds{job="syndic", instance="good", listener="api"}
        values: 1900800x10
    alert_rule_test:
      - alertname: SyndicCertificateExpiring
        eval_time: 4m
        exp_alerts: []
      - alertname: SyndicCertificateExpiring
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad, listener: api}
            exp_annotations:
              summary: "The api certificate of bad has less than 21 days left"
              runbook: docs/operate/alerts.md#syndiccertificateexpiring

  - name: SyndicCertificateExpiryImminent
    interval: 1m
    input_series:
      - series: syndic_tls_certificate_expiry_timestamp_seconds{job="syndic", instance="bad", listener="api"}
        values: 86400x10
      - series: syndic_tls_certificate_expiry_timestamp_seconds{job="syndic", instance="good", listener="api"}
        values: 259200x10
    alert_rule_test:
      - alertname: SyndicCertificateExpiryImminent
        eval_time: 4m
        exp_alerts: []
      - alertname: SyndicCertificateExpiryImminent
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, job: syndic, instance: bad, listener: api}
            exp_annotations:
              summary: "The api certificate of bad has less than 2 days left"
              runbook: docs/operate/alerts.md#syndiccertificateexpiryimminent

  - name: SyndicReloadFailed
    interval: 1m
    input_series:
      - series: syndic_config_last_reload_successful{job="syndic", instance="bad"}
        values: 0x10
      - series: syndic_config_last_reload_successful{job="syndic", instance="good"}
        values: 0 0 1x10
    alert_rule_test:
      - alertname: SyndicReloadFailed
        eval_time: 4m
        exp_alerts: []
      - alertname: SyndicReloadFailed
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "bad could not reload its configuration"
              runbook: docs/operate/alerts.md#syndicreloadfailed

  - name: SyndicHttpErrors
    interval: 1m
    input_series:
      - series: syndic_http_requests_total{job="syndic",instance="bad",listener="api",route="/v1/status",status="200"}
        values: 0+90x10
      - series: syndic_http_requests_total{job="syndic",instance="bad",listener="api",route="/v1/status",status="500"}
        values: 0+10x10
      - series: syndic_http_requests_total{job="syndic",instance="bad",listener="api",route="/v1/status",status="401"}
        values: 0+50x10
      - series: >-
          syndic_http_requests_total{job="syndic",instance="bad",listener="api",route="/health/ready",status="503"}
        values: 0+50x10
      - series: syndic_http_requests_total{job="syndic",instance="good",listener="api",route="/v1/status",status="200"}
        values: 0+99x10
      - series: syndic_http_requests_total{job="syndic",instance="good",listener="api",route="/v1/status",status="500"}
        values: 0+1x10
      - series: syndic_http_requests_total{job="syndic",instance="good",listener="api",route="/v1/status",status="401"}
        values: 0+50x10
      - series: >-
          syndic_http_requests_total{job="syndic",instance="good",listener="api",route="/health/ready",status="503"}
        values: 0+50x10
    alert_rule_test:
      - alertname: SyndicHttpErrors
        eval_time: 4m
        exp_alerts: []
      - alertname: SyndicHttpErrors
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: critical, job: syndic, instance: bad, listener: api}
            exp_annotations:
              summary: "More than 5% of requests to the api listener of bad fail"
              runbook: docs/operate/alerts.md#syndichttperrors

  - name: SyndicCredentialExpiring
    interval: 1m
    input_series:
      - series: syndic_credential_expiry_timestamp_seconds{job="syndic", instance="bad"}
        values: 1209720x20
      - series: syndic_credential_expiry_timestamp_seconds{job="syndic", instance="good"}
        values: 1296000x20
      - series: syndic_credential_expiry_timestamp_seconds{job="syndic", instance="none"}
        values: 0x20
    alert_rule_test:
      - alertname: SyndicCredentialExpiring
        eval_time: 1m
        exp_alerts: []
      - alertname: SyndicCredentialExpiring
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "A credential of bad has less than 14 days left"
              runbook: docs/operate/alerts.md#syndiccredentialexpiring

  - name: SyndicCaExpiring
    interval: 1m
    input_series:
      - series: syndic_tls_ca_expiry_timestamp_seconds{job="syndic", instance="bad"}
        values: 7776120x20
      - series: syndic_tls_ca_expiry_timestamp_seconds{job="syndic", instance="good"}
        values: 7862400x20
      - series: syndic_tls_ca_expiry_timestamp_seconds{job="syndic", instance="none"}
        values: 0x20
    alert_rule_test:
      - alertname: SyndicCaExpiring
        eval_time: 1m
        exp_alerts: []
      - alertname: SyndicCaExpiring
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "A certificate authority of bad has less than 90 days left"
              runbook: docs/operate/alerts.md#syndiccaexpiring

  - name: SyndicUpstreamDisconnected
    interval: 1m
    input_series:
      - series: syndic_upstreams_connected{job="syndic", instance="bad"}
        values: 2 1x10
      - series: syndic_upstreams_configured{job="syndic", instance="bad"}
        values: 2x11
      - series: syndic_upstreams_connected{job="syndic", instance="good"}
        values: 2 1 2x10
      - series: syndic_upstreams_configured{job="syndic", instance="good"}
        values: 2x11
    alert_rule_test:
      - alertname: SyndicUpstreamDisconnected
        eval_time: 2m
        exp_alerts: []
      - alertname: SyndicUpstreamDisconnected
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "The replica bad is not connected to all of its upstreams"
              runbook: docs/operate/alerts.md#syndicupstreamdisconnected

  - name: SyndicReplicaDisconnected
    interval: 1m
    input_series:
      - series: syndic_replicas_connected{job="syndic", instance="bad"}
        values: 2 1x20
      - series: syndic_replicas_configured{job="syndic", instance="bad"}
        values: 2x21
      - series: syndic_replicas_connected{job="syndic", instance="good"}
        values: 2 1 2x20
      - series: syndic_replicas_configured{job="syndic", instance="good"}
        values: 2x21
    alert_rule_test:
      - alertname: SyndicReplicaDisconnected
        eval_time: 5m
        exp_alerts: []
      - alertname: SyndicReplicaDisconnected
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "A replica of bad is not connected"
              runbook: docs/operate/alerts.md#syndicreplicadisconnected

  - name: SyndicReplicaBehind
    interval: 1m
    input_series:
      - series: syndic_replica_lag_blocks{job="syndic", instance="bad"}
        values: 0 21x10
      - series: syndic_replica_lag_blocks{job="syndic", instance="good"}
        values: 20x11
    alert_rule_test:
      - alertname: SyndicReplicaBehind
        eval_time: 2m
        exp_alerts: []
      - alertname: SyndicReplicaBehind
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "A replica of bad is more than 20 blocks behind"
              runbook: docs/operate/alerts.md#syndicreplicabehind

  - name: SyndicStandbyDisconnected
    interval: 1m
    input_series:
      - series: syndic_standby_connected{job="syndic", instance="bad"}
        values: 1 0x10
      - series: syndic_standby_registered{job="syndic", instance="bad"}
        values: 1x11
      - series: syndic_standby_connected{job="syndic", instance="good"}
        values: 1x11
      - series: syndic_standby_registered{job="syndic", instance="good"}
        values: 1x11
      - series: syndic_standby_connected{job="syndic", instance="none"}
        values: 0x11
      - series: syndic_standby_registered{job="syndic", instance="none"}
        values: 0x11
    alert_rule_test:
      - alertname: SyndicStandbyDisconnected
        eval_time: 2m
        exp_alerts: []
      - alertname: SyndicStandbyDisconnected
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "bad is not connected to the other machine of its institution"
              runbook: docs/operate/alerts.md#syndicstandbydisconnected

  - name: SyndicJailed
    interval: 1m
    input_series:
      - series: syndic_jailed{job="syndic", instance="bad"}
        values: 0 1x10
      - series: syndic_jailed{job="syndic", instance="good"}
        values: 0x11
    alert_rule_test:
      - alertname: SyndicJailed
        eval_time: 2m
        exp_alerts: []
      - alertname: SyndicJailed
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "The validator of the institution of bad is jailed"
              runbook: docs/operate/alerts.md#syndicjailed

  - name: SyndicBackfillStuck
    interval: 1m
    input_series:
      - series: syndic_backfill_stuck{job="syndic", instance="bad"}
        values: 0 1x70
      - series: syndic_backfill_stuck{job="syndic", instance="good"}
        values: 0 1x10 0x60
    alert_rule_test:
      - alertname: SyndicBackfillStuck
        eval_time: 30m
        exp_alerts: []
      - alertname: SyndicBackfillStuck
        eval_time: 71m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "The backfill of bad has made no progress for 1 hour"
              runbook: docs/operate/alerts.md#syndicbackfillstuck

  # The clock starts at 0, so -129000 is 35 hours and 50 minutes ago.
  - name: SyndicBankStoreDown
    interval: 1m
    input_series:
      - series: syndic_bank_store_up{job="syndic", instance="bad"}
        values: 1 0x10
      - series: syndic_bank_store_up{job="syndic", instance="good"}
        values: 1 0 0 1x10
    alert_rule_test:
      - alertname: SyndicBankStoreDown
        eval_time: 2m
        exp_alerts: []
      - alertname: SyndicBankStoreDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, job: syndic, instance: bad}
            exp_annotations:
              summary: "bad cannot use the bank store"
              runbook: docs/operate/alerts.md#syndicbankstoredown

  - name: SyndicBackupOld
    interval: 1m
    input_series:
      - series: syndic_backup_last_success_timestamp_seconds{job="syndic", instance="bad"}
        values: -129000x80
      - series: syndic_build_info{job="syndic", instance="bad", chain="c", institution="AB"}
        values: 1x80
      - series: syndic_backup_last_success_timestamp_seconds{job="syndic", instance="validator"}
        values: -129000x80
      - series: syndic_build_info{job="syndic", instance="validator", chain="c", institution="CD"}
        values: 1x80
      - series: syndic_backup_last_success_timestamp_seconds{job="syndic", instance="replica"}
        values: 0x80
      - series: syndic_build_info{job="syndic", instance="replica", chain="c", institution="CD"}
        values: 1x80
    alert_rule_test:
      - alertname: SyndicBackupOld
        eval_time: 30m
        exp_alerts: []
      - alertname: SyndicBackupOld
        eval_time: 75m
        exp_alerts:
          - exp_labels: {severity: warning, chain: c, institution: AB}
            exp_annotations:
              summary: "No node of AB has been backed up for 36 hours"
              runbook: docs/operate/alerts.md#syndicbackupold

  - name: SyndicGatewayDown
    interval: 1m
    input_series:
      - series: up{job="syndic-gateway", instance="bad"}
        values: 1 0x10
      - series: up{job="syndic-gateway", instance="good"}
        values: 1 0 1x10
    alert_rule_test:
      - alertname: SyndicGatewayDown
        eval_time: 0m
        exp_alerts: []
      - alertname: SyndicGatewayDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic-gateway, instance: bad}
            exp_annotations:
              summary: "Prometheus cannot scrape the gateway bad"
              runbook: docs/operate/alerts.md#syndicgatewaydown

  - name: SyndicGatewaysAllDown
    interval: 1m
    input_series:
      - series: up{job="syndic-gateway", instance="bad", bank="AB"}
        values: 1 0x10
      - series: up{job="syndic-gateway", instance="bad-2", bank="AB"}
        values: 1 1 1 0x10
      - series: up{job="syndic-gateway", instance="down", bank="CD"}
        values: 0x12
      - series: up{job="syndic-gateway", instance="good", bank="CD"}
        values: 1x12
    alert_rule_test:
      - alertname: SyndicGatewaysAllDown
        eval_time: 2m
        exp_alerts: []
      - alertname: SyndicGatewaysAllDown
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical, job: syndic-gateway, bank: AB}
            exp_annotations:
              summary: "Prometheus cannot scrape any gateway, so payments between banks have stopped"
              runbook: docs/operate/alerts.md#syndicgatewaysalldown

  - name: SyndicGatewayStopped
    interval: 1m
    input_series:
      - series: syndic_gateway_stopped{job="syndic-gateway", instance="bad"}
        values: 0 1x10
      - series: syndic_gateway_stopped{job="syndic-gateway", instance="good"}
        values: 0x11
    alert_rule_test:
      - alertname: SyndicGatewayStopped
        eval_time: 0m
        exp_alerts: []
      - alertname: SyndicGatewayStopped
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: critical, job: syndic-gateway, instance: bad}
            exp_annotations:
              summary: "The gateway bad has stopped and needs an operator"
              runbook: docs/operate/alerts.md#syndicgatewaystopped

  - name: SyndicGatewayCutOff
    interval: 1m
    input_series:
      - series: syndic_gateway_up{job="syndic-gateway", instance="bad", part="books"}
        values: 1 0x10
      - series: syndic_gateway_up{job="syndic-gateway", instance="good", part="books"}
        values: 1 0 1x10
      - series: syndic_gateway_up{job="syndic-gateway", instance="stopped", part="books"}
        values: 0x11
      - series: syndic_gateway_stopped{job="syndic-gateway", instance="stopped"}
        values: 1x11
    alert_rule_test:
      - alertname: SyndicGatewayCutOff
        eval_time: 0m
        exp_alerts: []
      - alertname: SyndicGatewayCutOff
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, job: syndic-gateway, instance: bad, part: books}
            exp_annotations:
              summary: "The gateway bad is cut off from one side: books"
              runbook: docs/operate/alerts.md#syndicgatewaycutoff

  - name: SyndicGatewayPaymentsWaiting
    interval: 1m
    input_series:
      - series: syndic_gateway_oldest_queued_seconds{job="syndic-gateway", instance="bad", channel="EUR/AB/CD/0"}
        values: 0 121+60x10
      - series: syndic_gateway_oldest_queued_seconds{job="syndic-gateway", instance="good", channel="EUR/AB/CD/0"}
        values: 120x11
    alert_rule_test:
      - alertname: SyndicGatewayPaymentsWaiting
        eval_time: 0m
        exp_alerts: []
      - alertname: SyndicGatewayPaymentsWaiting
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, job: syndic-gateway, instance: bad, channel: EUR/AB/CD/0}
            exp_annotations:
              summary: "A payment on EUR/AB/CD/0 has waited at bad for more than 2 minutes"
              runbook: docs/operate/alerts.md#syndicgatewaypaymentswaiting

  - name: SyndicGatewayBookingStuck
    interval: 1m
    input_series:
      - series: syndic_gateway_unbooked_bundles{job="syndic-gateway", instance="bad"}
        values: 0 1x12
      - series: syndic_gateway_unbooked_bundles{job="syndic-gateway", instance="good"}
        values: 0 1 1 0 1 1 0 1 1 0 1 1
      - series: syndic_gateway_payments_total{job="syndic-gateway", instance="bad", direction="incoming", outcome="settled"}
        values: 7x13
      - series: syndic_gateway_unbooked_bundles{job="syndic-gateway", instance="busy"}
        values: 1x13
      - series: syndic_gateway_payments_total{job="syndic-gateway", instance="busy", direction="incoming", outcome="settled"}
        values: 0+100x13
    alert_rule_test:
      - alertname: SyndicGatewayBookingStuck
        eval_time: 4m
        exp_alerts: []
      - alertname: SyndicGatewayBookingStuck
        eval_time: 9m
        exp_alerts:
          - exp_labels: {severity: critical, job: syndic-gateway, instance: bad}
            exp_annotations:
              summary: "The gateway bad has booked none of its closed bundles for 5 minutes"
              runbook: docs/operate/alerts.md#syndicgatewaybookingstuck

  - name: SyndicGatewayShortOfLiquidity
    interval: 1m
    input_series:
      - series: syndic_gateway_waiting_for_liquidity{job="syndic-gateway", instance="bad", channel="EUR/AB/CD/0"}
        values: 0 1x10
      - series: syndic_gateway_waiting_for_liquidity{job="syndic-gateway", instance="good", channel="EUR/AB/CD/0"}
        values: 0 1 0x10
    alert_rule_test:
      - alertname: SyndicGatewayShortOfLiquidity
        eval_time: 0m
        exp_alerts: []
      - alertname: SyndicGatewayShortOfLiquidity
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, job: syndic-gateway, instance: bad, channel: EUR/AB/CD/0}
            exp_annotations:
              summary: "The shared ledger refuses the payments of bad on EUR/AB/CD/0"
              runbook: docs/operate/alerts.md#syndicgatewayshortofliquidity

  - name: SyndicGatewayScreeningFailing
    interval: 1m
    input_series:
      - series: syndic_gateway_screening_failures_total{job="syndic-gateway", instance="bad", direction="incoming"}
        values: 0 0 1x10
      - series: syndic_gateway_screening_failures_total{job="syndic-gateway", instance="good", direction="incoming"}
        values: 3x12
    alert_rule_test:
      - alertname: SyndicGatewayScreeningFailing
        eval_time: 1m
        exp_alerts: []
      - alertname: SyndicGatewayScreeningFailing
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, job: syndic-gateway, instance: bad, direction: incoming}
            exp_annotations:
              summary: "The gateway bad rejected incoming payments because screening gave no result"
              runbook: docs/operate/alerts.md#syndicgatewayscreeningfailing

  - name: SyndicGatewayPaymentHeld
    interval: 1m
    input_series:
      - series: syndic_gateway_oldest_held_seconds{job="syndic-gateway", instance="bad"}
        values: 3500+60x5
      - series: syndic_gateway_oldest_held_seconds{job="syndic-gateway", instance="good"}
        values: 3500 3560 0x3
    alert_rule_test:
      - alertname: SyndicGatewayPaymentHeld
        eval_time: 1m
        exp_alerts: []
      - alertname: SyndicGatewayPaymentHeld
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic-gateway, instance: bad}
            exp_annotations:
              summary: "A payment at bad has waited for a review for over an hour"
              runbook: docs/operate/alerts.md#syndicgatewaypaymentheld

  - name: SyndicGatewayBundlesFailing
    interval: 1m
    input_series:
      - series: syndic_gateway_bundles_total{job="syndic-gateway", instance="bad", direction="outgoing", outcome="expired"}
        values: 0 0 1x10
      - series: syndic_gateway_bundles_total{job="syndic-gateway", instance="good", direction="outgoing", outcome="expired"}
        values: 3x12
      - series: syndic_gateway_bundles_total{job="syndic-gateway", instance="good", direction="outgoing", outcome="accepted"}
        values: 0+9x12
    alert_rule_test:
      - alertname: SyndicGatewayBundlesFailing
        eval_time: 1m
        exp_alerts: []
      - alertname: SyndicGatewayBundlesFailing
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic-gateway, instance: bad, direction: outgoing, outcome: expired}
            exp_annotations:
              summary: "The gateway bad saw outgoing bundles close as expired"
              runbook: docs/operate/alerts.md#syndicgatewaybundlesfailing

  - name: SyndicGatewaySuspense
    interval: 1m
    input_series:
      - series: syndic_gateway_suspense_total{job="syndic-gateway", instance="bad"}
        values: 0 0 1x10
      - series: syndic_gateway_suspense_total{job="syndic-gateway", instance="good"}
        values: 3x12
    alert_rule_test:
      - alertname: SyndicGatewaySuspense
        eval_time: 1m
        exp_alerts: []
      - alertname: SyndicGatewaySuspense
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic-gateway, instance: bad}
            exp_annotations:
              summary: "The gateway bad has parked a payment in the suspense account"
              runbook: docs/operate/alerts.md#syndicgatewaysuspense

  - name: SyndicGatewayJobFailing
    interval: 1m
    input_series:
      - series: syndic_gateway_failures_total{job="syndic-gateway", instance="bad", task="anchor"}
        values: 0+2x30
      - series: syndic_gateway_failures_total{job="syndic-gateway", instance="good", task="anchor"}
        values: 0 2 4x30
    alert_rule_test:
      - alertname: SyndicGatewayJobFailing
        eval_time: 10m
        exp_alerts: []
      - alertname: SyndicGatewayJobFailing
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic-gateway, instance: bad}
            exp_annotations:
              summary: "A job of the gateway bad has been failing for 15 minutes"
              runbook: docs/operate/alerts.md#syndicgatewayjobfailing
