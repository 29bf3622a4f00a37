# Unit tests of the alert rules: promtool test rules deploy/monitoring/alerts-test.yml
#
# Samples are one minute apart. Each alert must be silent at first, and later fire for the instance "bad".
# Unless a test expects them too, the others stay within the threshold, recover in time, or are exempt from the rule.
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
      - series: syndic_condition{job="syndic", instance="bad", condition="quorum", verdict="failed"}
        values: _ 1x10
      - series: syndic_condition{job="syndic", instance="good", condition="quorum", verdict="warning"}
        values: 1x20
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
      - series: syndic_condition{job="syndic", instance="bad", condition="node", verdict="failed"}
        values: _ 1x10
      - series: syndic_problem{job="syndic", instance="bad"}
        values: 0 1x10
      - series: syndic_condition{job="syndic", instance="bad", condition="future", subject="x", verdict="failed"}
        values: _ 1x10
      - series: syndic_condition{job="syndic", instance="good", condition="node", verdict="failed"}
        values: _ 1 stale
      - series: syndic_problem{job="syndic", instance="good"}
        values: 0 1 0x10
      - series: syndic_condition{job="syndic", instance="good", condition="future", verdict="warning"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="catching-up", condition="node", verdict="failed"}
        values: 1x20
      - series: syndic_problem{job="syndic", instance="catching-up"}
        values: 0x20
      - series: syndic_condition{job="syndic", instance="no-quorum", condition="node", verdict="failed"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="no-quorum", condition="quorum", verdict="failed"}
        values: 1x20
      - series: syndic_problem{job="syndic", instance="no-quorum"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="fault", condition="node", verdict="failed"}
        values: 1x20
      - series: syndic_problem{job="syndic", instance="fault"}
        values: 1x20
      - series: syndic_fault{job="syndic", instance="fault"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="suspended", condition="node", verdict="failed"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="suspended", condition="membership", verdict="failed"}
        values: 1x20
      - series: syndic_problem{job="syndic", instance="suspended"}
        values: 1x20
    alert_rule_test:
      - alertname: SyndicNodeProblem
        eval_time: 0m
        exp_alerts: []
      - alertname: SyndicNodeProblem
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, job: syndic, instance: bad, condition: node, verdict: failed}
            exp_annotations:
              summary: "The condition node of bad has failed"
              runbook: docs/operate/alerts.md#syndicnodeproblem
          - exp_labels: {severity: critical, job: syndic, instance: bad, condition: future, subject: x, verdict: failed}
            exp_annotations:
              summary: "The condition future of bad has failed"
              runbook: docs/operate/alerts.md#syndicnodeproblem
          - exp_labels: {severity: critical, job: syndic, instance: suspended, condition: membership, verdict: failed}
            exp_annotations:
              summary: "The condition membership of suspended has failed"
              runbook: docs/operate/alerts.md#syndicnodeproblem

  - name: SyndicNodeBehind
    interval: 1m
    input_series:
      - series: syndic_synced{job="syndic", instance="bad"}
        values: 0x10
      - series: syndic_problem{job="syndic", instance="bad"}
        values: 0x10
      - series: syndic_condition{job="syndic", instance="bad", condition="node", verdict="failed"}
        values: 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale
      - series: syndic_condition{job="syndic", instance="bad", condition="node", verdict="warning"}
        values: stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1
      - series: syndic_synced{job="syndic", instance="good"}
        values: 0 0 0 1x10
      - series: syndic_condition{job="syndic", instance="good", condition="node", verdict="warning"}
        values: 1x20
      - series: syndic_synced{job="syndic", instance="ready"}
        values: 0x10
      - series: syndic_condition{job="syndic", instance="ready", condition="node", verdict="ok"}
        values: 1x20
      - series: syndic_synced{job="syndic", instance="with-problem"}
        values: 0x10
      - series: syndic_problem{job="syndic", instance="with-problem"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="with-problem", condition="node", verdict="failed"}
        values: 1x20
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
      - series: syndic_condition{job="syndic", instance="bad", condition="future", verdict="warning"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="good", condition="future", verdict="warning"}
        values: 1x8 stale
      - series: syndic_condition{job="syndic", instance="good", condition="future", verdict="ok"}
        values: _x9 1x10
      - series: syndic_condition{job="syndic", instance="good", condition="clock", verdict="unknown"}
        values: 1 1 stale
      - series: syndic_condition{job="syndic", instance="good", condition="clock", verdict="warning"}
        values: _ _ 1x15
      - series: syndic_condition{job="syndic", instance="behind", condition="node", verdict="failed"}
        values: 1x20
      - series: syndic_synced{job="syndic", instance="behind"}
        values: 0x20
      - series: syndic_condition{job="syndic", instance="jailed", condition="membership", verdict="warning"}
        values: 1x20
      - series: syndic_jailed{job="syndic", instance="jailed"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="standby", condition="seat", verdict="failed"}
        values: 1x20
      - series: syndic_role{job="syndic", instance="standby", role="standby"}
        values: 1x20
    alert_rule_test:
      - alertname: SyndicNodeWarning
        eval_time: 9m
        exp_alerts: []
      - alertname: SyndicNodeWarning
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad, condition: future, verdict: warning}
            exp_annotations:
              summary: "The condition future of bad has the verdict warning"
              runbook: docs/operate/alerts.md#syndicnodewarning
          - exp_labels: {severity: warning, job: syndic, instance: standby, condition: seat, verdict: failed}
            exp_annotations:
              summary: "The condition seat of standby has the verdict failed"
              runbook: docs/operate/alerts.md#syndicnodewarning

  - name: A condition that alternates between two verdicts raises SyndicNodeWarning
    interval: 1m
    input_series:
      - series: syndic_condition{job="syndic", instance="bad", condition="future", verdict="warning"}
        values: 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale
      - series: syndic_condition{job="syndic", instance="bad", condition="future", verdict="failed"}
        values: stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1
      - series: syndic_condition{job="syndic", instance="good", condition="future", verdict="warning"}
        values: 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale
      - series: syndic_condition{job="syndic", instance="good", condition="future", verdict="ok"}
        values: stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1
    alert_rule_test:
      - alertname: SyndicNodeWarning
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad, condition: future, verdict: warning}
            exp_annotations:
              summary: "The condition future of bad has the verdict warning"
              runbook: docs/operate/alerts.md#syndicnodewarning
      - alertname: SyndicNodeWarning
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad, condition: future, verdict: warning}
            exp_annotations:
              summary: "The condition future of bad has the verdict warning"
              runbook: docs/operate/alerts.md#syndicnodewarning

  - name: SyndicConditionsMissing
    interval: 1m
    input_series:
      - series: up{job="syndic", instance="bad"}
        values: 1x20
      - series: up{job="syndic", instance="good"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="good", condition="node", verdict="ok"}
        values: 1x20
      - series: up{job="syndic", instance="down"}
        values: 0x20
    alert_rule_test:
      - alertname: SyndicConditionsMissing
        eval_time: 9m
        exp_alerts: []
      - alertname: SyndicConditionsMissing
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "bad exports no health conditions"
              runbook: docs/operate/alerts.md#syndicconditionsmissing

  - name: SyndicPeerDisconnected
    interval: 1m
    input_series:
      - series: syndic_condition{job="syndic", instance="bad", condition="link", subject="CD", verdict="failed"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="bad", condition="link", subject="EF", verdict="ok"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="good", condition="link", subject="CD", verdict="failed"}
        values: 1x5 stale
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
      - series: syndic_condition{job="syndic", instance="bad", condition="seat", verdict="failed"}
        values: _ 1x10
      - series: syndic_role{job="syndic", instance="bad", role="validator"}
        values: 1x20
      - series: syndic_build_info{job="syndic", instance="bad", institution="AB"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="standby", condition="seat", verdict="failed"}
        values: _ 1x10
      - series: syndic_role{job="syndic", instance="standby", role="standby"}
        values: 1x20
      - series: syndic_build_info{job="syndic", instance="standby", institution="AB"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="replica", condition="seat", verdict="failed"}
        values: _ 1x10
      - series: syndic_role{job="syndic", instance="replica", role="replica"}
        values: 1x20
      - series: syndic_build_info{job="syndic", instance="replica", institution="AB"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="lone-standby", condition="seat", verdict="failed"}
        values: _ 1x10
      - series: syndic_role{job="syndic", instance="lone-standby", role="standby"}
        values: 1x20
      - series: syndic_build_info{job="syndic", instance="lone-standby", institution="CD"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="its-replica", condition="seat", verdict="failed"}
        values: _ 1x10
      - series: syndic_role{job="syndic", instance="its-replica", role="replica"}
        values: 1x20
      - series: syndic_build_info{job="syndic", instance="its-replica", institution="CD"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="lone-replica", condition="seat", verdict="failed"}
        values: _ 1x10
      - series: syndic_role{job="syndic", instance="lone-replica", role="replica"}
        values: 1x20
      - series: syndic_build_info{job="syndic", instance="lone-replica", institution="EF"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="good", condition="seat", verdict="failed"}
        values: _ 1 stale
      - series: syndic_condition{job="syndic", instance="unsure", condition="seat", verdict="unknown"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="with-problem", condition="seat", verdict="failed"}
        values: 1x20
      - series: syndic_problem{job="syndic", instance="with-problem"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="fault", condition="seat", verdict="failed"}
        values: 1x20
      - series: syndic_fault{job="syndic", instance="fault"}
        values: 1x20
    alert_rule_test:
      - alertname: SyndicNotVoting
        eval_time: 2m
        exp_alerts: []
      - alertname: SyndicNotVoting
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical, job: syndic, instance: bad}
            exp_annotations:
              summary: "bad reports that no machine votes for the seat of its institution"
              runbook: docs/operate/alerts.md#syndicnotvoting
          - exp_labels: {severity: critical, job: syndic, instance: lone-standby}
            exp_annotations:
              summary: "lone-standby reports that no machine votes for the seat of its institution"
              runbook: docs/operate/alerts.md#syndicnotvoting
          - exp_labels: {severity: critical, job: syndic, instance: lone-replica}
            exp_annotations:
              summary: "lone-replica reports that no machine votes for the seat of its institution"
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
      - series: syndic_condition{job="syndic", instance="bad", condition="clock", verdict="warning"}
        values: 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale
      - series: syndic_condition{job="syndic", instance="bad", condition="clock", verdict="failed"}
        values: stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1
      - series: syndic_condition{job="syndic", instance="good", condition="clock", verdict="ok"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="unsure", condition="clock", verdict="unknown"}
        values: 1x20
    alert_rule_test:
      - alertname: SyndicClockOffset
        eval_time: 4m
        exp_alerts: []
      - alertname: SyndicClockOffset
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "The clock of bad differs from its peers' by more than half of clock_drift_max"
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
      - series: syndic_condition{job="syndic", instance="bad", condition="certificate", subject="api", verdict="warning"}
        values: 1x2 stale
      - series: syndic_condition{job="syndic", instance="bad", condition="certificate", subject="api", verdict="failed"}
        values: _x3 1x10
      - series: syndic_condition{job="syndic", instance="bad", condition="certificate", verdict="failed"}
        values: _x3 1x10
      - series: syndic_condition{job="syndic", instance="good", condition="certificate", subject="api", verdict="ok"}
        values: 1x20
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
      - series: syndic_condition{job="syndic", instance="bad", condition="reload", verdict="warning"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="bad", condition="credentials-file", verdict="warning"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="good", condition="reload", verdict="warning"}
        values: 1 1 stale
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
      - series: syndic_condition{job="syndic", instance="bad", condition="credential", verdict="warning"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="good", condition="credential", verdict="warning"}
        values: 1 1 stale
    alert_rule_test:
      - alertname: SyndicCredentialExpiring
        eval_time: 4m
        exp_alerts: []
      - alertname: SyndicCredentialExpiring
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "A credential of bad has less than 21 days left"
              runbook: docs/operate/alerts.md#syndiccredentialexpiring

  - name: SyndicCaExpiring
    interval: 1m
    input_series:
      - series: syndic_condition{job="syndic", instance="bad", condition="authority", subject="node", verdict="warning"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="bad", condition="authority", subject="client", verdict="failed"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="good", condition="authority", subject="node", verdict="ok"}
        values: 1x20
    alert_rule_test:
      - alertname: SyndicCaExpiring
        eval_time: 4m
        exp_alerts: []
      - alertname: SyndicCaExpiring
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "A certificate authority of bad has less than 90 days left"
              runbook: docs/operate/alerts.md#syndiccaexpiring

  - name: SyndicUpstreamDisconnected
    interval: 1m
    input_series:
      - series: syndic_condition{job="syndic", instance="bad", condition="upstream", subject="a", verdict="warning"}
        values: 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale
      - series: syndic_condition{job="syndic", instance="bad", condition="upstream", subject="a", verdict="failed"}
        values: stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1
      - series: syndic_condition{job="syndic", instance="good", condition="upstream", subject="a", verdict="warning"}
        values: 1 stale
    alert_rule_test:
      - alertname: SyndicUpstreamDisconnected
        eval_time: 4m
        exp_alerts: []
      - alertname: SyndicUpstreamDisconnected
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "An upstream of the replica bad is not connected, or is behind"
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
      - series: syndic_condition{job="syndic", instance="bad", condition="replica", subject="a", verdict="warning"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="bad", condition="replica", subject="b", verdict="warning"}
        values: 1x20
      - series: syndic_replicas_configured{job="syndic", instance="bad"}
        values: 2x20
      - series: syndic_replicas_connected{job="syndic", instance="bad"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="good", condition="replica", subject="a", verdict="warning"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="good", condition="replica", subject="b", verdict="ok"}
        values: 1x20
      - series: syndic_replicas_configured{job="syndic", instance="good"}
        values: 2x20
      - series: syndic_replicas_connected{job="syndic", instance="good"}
        values: 1x20
    alert_rule_test:
      - alertname: SyndicReplicaBehind
        eval_time: 4m
        exp_alerts: []
      - alertname: SyndicReplicaBehind
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "A replica of bad is more than ready_behind blocks behind"
              runbook: docs/operate/alerts.md#syndicreplicabehind

  - name: SyndicStandbyDisconnected
    interval: 1m
    input_series:
      - series: syndic_condition{job="syndic", instance="bad", condition="partner", subject="a", verdict="warning"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="good", condition="partner", subject="a", verdict="ok"}
        values: 1x20
    alert_rule_test:
      - alertname: SyndicStandbyDisconnected
        eval_time: 4m
        exp_alerts: []
      - alertname: SyndicStandbyDisconnected
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic, instance: bad}
            exp_annotations:
              summary: "The other machine of the institution of bad is not connected, or is behind"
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
      - series: syndic_condition{job="syndic", instance="bad", condition="backfill", verdict="warning"}
        values: _ 1x70
      - series: syndic_backfill_stuck{job="syndic", instance="good"}
        values: 0 1x10 0x60
      - series: syndic_condition{job="syndic", instance="good", condition="backfill", verdict="warning"}
        values: _ 1x10 stale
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

  - name: SyndicBankStoreDown
    interval: 1m
    input_series:
      - series: syndic_condition{job="syndic", instance="bad", condition="bank-store", verdict="failed"}
        values: _ 1x10
      - series: syndic_condition{job="syndic", instance="good", condition="bank-store", verdict="failed"}
        values: _ 1 1 stale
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

  # The clock starts at 0, so -129000 is 35 hours and 50 minutes ago.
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

  - name: Each verdict raises exactly one alert
    interval: 1m
    input_series:
      - series: syndic_condition{job="syndic", instance="authority-failed", condition="authority", verdict="failed"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="bank-store-failed", condition="bank-store", verdict="failed"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="certificate-failed", condition="certificate", verdict="failed"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="clock-failed", condition="clock", verdict="failed"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="clock-unknown", condition="clock", verdict="unknown"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="credential-warning", condition="credential", verdict="warning"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="credentials-file-warning", condition="credentials-file", verdict="warning"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="damage-failed", condition="damage", verdict="failed"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="disk-failed", condition="disk", verdict="failed"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="disk-warning", condition="disk", verdict="warning"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="failover-failed", condition="failover", verdict="failed"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="future-failed", condition="future", verdict="failed"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="future-unknown", condition="future", verdict="unknown"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="future-warning", condition="future", verdict="warning"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="link-failed", condition="link", verdict="failed"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="membership-failed", condition="membership", verdict="failed"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="membership-warning", condition="membership", verdict="warning"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="node-failed", condition="node", verdict="failed"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="node-warning", condition="node", verdict="warning"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="node-key-failed", condition="node-key", verdict="failed"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="partner-warning", condition="partner", verdict="warning"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="quorum-failed", condition="quorum", verdict="failed"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="quorum-warning", condition="quorum", verdict="warning"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="reload-warning", condition="reload", verdict="warning"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="replica-warning", condition="replica", verdict="warning"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="seat-failed", condition="seat", verdict="failed"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="seat-unknown", condition="seat", verdict="unknown"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="seat-warning", condition="seat", verdict="warning"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="upstream-failed", condition="upstream", verdict="failed"}
        values: 1x20
      - series: syndic_condition{job="syndic", instance="future-ok", condition="future", verdict="ok"}
        values: 1x20
      - series: syndic_disk_free_bytes{job="syndic", instance="disk-failed"}
        values: 200000000x20
      - series: syndic_replicas_configured{job="syndic", instance="replica-warning"}
        values: 2x20
      - series: syndic_replicas_connected{job="syndic", instance="replica-warning"}
        values: 1x20
    promql_expr_test:
      - expr: count by (instance, alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{instance="authority-failed", alertname="SyndicCaExpiring"}', value: 1}
          - {labels: '{instance="bank-store-failed", alertname="SyndicBankStoreDown"}', value: 1}
          - {labels: '{instance="certificate-failed", alertname="SyndicNodeWarning"}', value: 1}
          - {labels: '{instance="clock-failed", alertname="SyndicClockOffset"}', value: 1}
          - {labels: '{instance="clock-unknown", alertname="SyndicNodeWarning"}', value: 1}
          - {labels: '{instance="credential-warning", alertname="SyndicCredentialExpiring"}', value: 1}
          - {labels: '{instance="credentials-file-warning", alertname="SyndicReloadFailed"}', value: 1}
          - {labels: '{instance="damage-failed", alertname="SyndicNodeWarning"}', value: 1}
          - {labels: '{instance="disk-failed", alertname="SyndicDiskAlmostFull"}', value: 1}
          - {labels: '{instance="disk-warning", alertname="SyndicNodeWarning"}', value: 1}
          - {labels: '{instance="failover-failed", alertname="SyndicNodeWarning"}', value: 1}
          - {labels: '{instance="future-failed", alertname="SyndicNodeProblem"}', value: 1}
          - {labels: '{instance="future-unknown", alertname="SyndicNodeWarning"}', value: 1}
          - {labels: '{instance="future-warning", alertname="SyndicNodeWarning"}', value: 1}
          - {labels: '{instance="link-failed", alertname="SyndicPeerDisconnected"}', value: 1}
          - {labels: '{instance="membership-failed", alertname="SyndicNodeProblem"}', value: 1}
          - {labels: '{instance="membership-warning", alertname="SyndicNodeWarning"}', value: 1}
          - {labels: '{instance="node-failed", alertname="SyndicNodeWarning"}', value: 1}
          - {labels: '{instance="node-warning", alertname="SyndicNodeWarning"}', value: 1}
          - {labels: '{instance="node-key-failed", alertname="SyndicNodeWarning"}', value: 1}
          - {labels: '{instance="partner-warning", alertname="SyndicStandbyDisconnected"}', value: 1}
          - {labels: '{instance="quorum-failed", alertname="SyndicQuorumLost"}', value: 1}
          - {labels: '{instance="quorum-warning", alertname="SyndicNodeWarning"}', value: 1}
          - {labels: '{instance="reload-warning", alertname="SyndicReloadFailed"}', value: 1}
          - {labels: '{instance="replica-warning", alertname="SyndicReplicaDisconnected"}', value: 1}
          - {labels: '{instance="seat-failed", alertname="SyndicNotVoting"}', value: 1}
          - {labels: '{instance="seat-unknown", alertname="SyndicNodeWarning"}', value: 1}
          - {labels: '{instance="seat-warning", alertname="SyndicNodeWarning"}', value: 1}
          - {labels: '{instance="upstream-failed", alertname="SyndicUpstreamDisconnected"}', value: 1}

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

  - name: SyndicGatewayPayerUnnamed
    interval: 1m
    input_series:
      - series: syndic_gateway_unnamed_payers_total{job="syndic-gateway", instance="bad"}
        values: 0 0 1x10
      - series: syndic_gateway_unnamed_payers_total{job="syndic-gateway", instance="good"}
        values: 3x12
    alert_rule_test:
      - alertname: SyndicGatewayPayerUnnamed
        eval_time: 1m
        exp_alerts: []
      - alertname: SyndicGatewayPayerUnnamed
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: syndic-gateway, instance: bad}
            exp_annotations:
              summary: "The gateway bad has screened a payment whose payer has no name"
              runbook: docs/operate/alerts.md#syndicgatewaypayerunnamed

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
