# Prometheus alert rules for Syndic nodes and gateways. The nodes' scrape job must be named "syndic".
# Severity "critical" should page an operator; "warning" should open a ticket.
#
# A node judges its own health and exports the verdicts as syndic_condition; see docs/reference/health-conditions.md.
# An alert for one condition drops the label `verdict`, because a changed label would restart its `for`.
# SyndicNodeProblem and SyndicNodeWarning report every condition that has no alert of its own.
groups:
  - name: syndic-availability
    rules:
      # While an institution's other machine votes, a stopped validator or standby raises only the warning
      # SyndicStandbyDisconnected, for up to a day. That allows maintenance after a take-over.
      - alert: SyndicNodeDown
        expr: |
          up{job="syndic"} == 0
          unless on (instance) (
            last_over_time(syndic_build_info{job="syndic"}[1d])
            and on (instance) last_over_time(syndic_role{job="syndic", role="replica"}[1d]) == 0
            and on (chain, institution) (
              syndic_build_info{job="syndic"}
              and on (instance) syndic_voting{job="syndic"} == 1
              and on (instance) syndic_standby_connected{job="syndic"} < syndic_standby_registered{job="syndic"}
            )
          )
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}"
          runbook: docs/operate/alerts.md#syndicnodedown

      - alert: SyndicQuorumLost
        expr: |
          max without (condition, subject, verdict) (
            syndic_condition{job="syndic", condition="quorum", verdict="failed"}
          )
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is not connected to a quorum of validators"
          runbook: docs/operate/alerts.md#syndicquorumlost

      # An idle chain makes a block every idle_interval, 15 seconds by default.
      - alert: SyndicChainStalled
        expr: changes(syndic_height{job="syndic"}[2m]) == 0 and up{job="syndic"} == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has executed no block for 3 minutes"
          runbook: docs/operate/alerts.md#syndicchainstalled

      - alert: SyndicNodeFault
        expr: syndic_fault{job="syndic"} == 1
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has stopped work because of a fault"
          runbook: docs/operate/alerts.md#syndicnodefault

      # Every failed condition pages, except for those with their own alert (the first list) and those that
      # SyndicNodeWarning reports (the second). `node` pages only if the node is disconnected or stalled, or the chain is
      # halted, and no other page gives the cause. A node that is catching up raises SyndicNodeBehind.
      - alert: SyndicNodeProblem
        expr: |
          syndic_condition{job="syndic", verdict="failed", condition!="node"}
            unless syndic_condition{job="syndic",
              condition=~"authority|bank-store|certificate|clock|disk|link|quorum|seat|upstream"}
            unless syndic_condition{job="syndic", condition=~"damage|failover|node-key"}
          or syndic_condition{job="syndic", verdict="failed", condition="node"}
            and on (instance) syndic_problem{job="syndic"} == 1
            unless on (instance) syndic_fault{job="syndic"} == 1
            unless on (instance) syndic_condition{job="syndic", verdict="failed", condition=~"membership|quorum"}
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The condition {{ $labels.condition }} of {{ $labels.instance }} has failed"
          runbook: docs/operate/alerts.md#syndicnodeproblem

      - alert: SyndicNodeBehind
        expr: |
          syndic_synced{job="syndic"} == 0
          and on (instance) syndic_condition{job="syndic", condition="node", verdict!="ok"}
          unless syndic_problem{job="syndic"} == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is more than 2 blocks behind the network"
          runbook: docs/operate/alerts.md#syndicnodebehind

      - alert: SyndicNodeRestarting
        expr: changes(process_start_time_seconds{job="syndic"}[30m]) >= 3
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has restarted at least 3 times in 30 minutes"
          runbook: docs/operate/alerts.md#syndicnoderestarting

      # Every other condition that is not ok. A verdict counts for 5 more minutes unless the condition becomes ok, so
      # that a condition which alternates between two verdicts does not restart `for`.
      - alert: SyndicNodeWarning
        expr: |
          (
            max_over_time(syndic_condition{job="syndic", verdict="unknown"}[5m])
            or max_over_time(syndic_condition{job="syndic", verdict="warning",
              condition!~"authority|backfill|certificate|clock|credential|credentials-file|partner|reload|replica|upstream"
            }[5m])
            or max_over_time(syndic_condition{job="syndic", verdict="failed", condition=~"damage|failover|node|node-key"}[5m])
            or max_over_time(syndic_condition{job="syndic", verdict="failed", condition="certificate", subject=""}[5m])
            or max_over_time(syndic_condition{job="syndic", verdict="failed", condition="seat"}[5m])
              and on (instance) syndic_role{job="syndic", role=~"standby|replica"} == 1
          )
          and ignoring (verdict) syndic_condition{job="syndic", verdict!="ok"}
          unless ignoring (verdict) (
            syndic_condition{job="syndic", condition="node"}
              and on (instance) max_over_time(syndic_synced{job="syndic"}[5m]) == 0
            or syndic_condition{job="syndic", condition="membership"} and on (instance) syndic_jailed{job="syndic"} == 1
          )
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The condition {{ $labels.condition }} of {{ $labels.instance }} has the verdict {{ $labels.verdict }}"
          runbook: docs/operate/alerts.md#syndicnodewarning

      # Most alerts would be silent for such a node.
      - alert: SyndicConditionsMissing
        expr: up{job="syndic"} == 1 unless on (instance) syndic_condition{job="syndic"}
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} exports no health conditions"
          runbook: docs/operate/alerts.md#syndicconditionsmissing

      - alert: SyndicPeerDisconnected
        expr: |
          max without (condition, subject, verdict) (label_replace(
            syndic_condition{job="syndic", condition="link", verdict="failed"},
            "peer", "$1", "subject", "(.+)"
          ))
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is not connected to {{ $labels.peer }}"
          runbook: docs/operate/alerts.md#syndicpeerdisconnected

  - name: syndic-consensus
    rules:
      # A problem or a fault has its own page. All machines of an institution judge its seat, so a standby pages only if
      # the other machine is not scraped, and a replica only if neither is.
      - alert: SyndicNotVoting
        expr: |
          max without (condition, subject, verdict) (
            syndic_condition{job="syndic", condition="seat", verdict="failed"}
          )
          unless on (instance) syndic_problem{job="syndic"} == 1
          unless on (instance) syndic_fault{job="syndic"} == 1
          unless on (instance) (
            syndic_build_info{job="syndic"}
            and on (instance) syndic_role{job="syndic", role="standby"} == 1
            and on (chain, institution) (
              syndic_build_info{job="syndic"} and on (instance) syndic_role{job="syndic", role=~"validator|observer"} == 1
            )
          )
          unless on (instance) (
            syndic_build_info{job="syndic"}
            and on (instance) syndic_role{job="syndic", role="replica"} == 1
            and on (chain, institution) (
              syndic_build_info{job="syndic"} and on (instance) syndic_role{job="syndic", role!="replica"} == 1
            )
          )
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} reports that no machine votes for the seat of its institution"
          runbook: docs/operate/alerts.md#syndicnotvoting

      - alert: SyndicLeftValidatorSet
        expr: |
          (syndic_voting{job="syndic"} == 0 and max_over_time(syndic_voting{job="syndic"}[1d]) == 1)
          unless on (instance) (
            syndic_validator_leader_slots{job="syndic"}
            and on (instance, validator)
            label_replace(syndic_build_info{job="syndic"}, "validator", "$1", "institution", "(.+)")
          )
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} voted in the last 24 hours but is no longer in the validator set"
          runbook: docs/operate/alerts.md#syndicleftvalidatorset

      # Both gauges restart from 0 in every epoch, which increase() treats as a counter reset.
      - alert: SyndicMissedProposals
        expr: |
          increase(syndic_validator_missed_proposals{job="syndic"}[15m])
            > 0.2 * increase(syndic_validator_leader_slots{job="syndic"}[15m])
          and increase(syndic_validator_missed_proposals{job="syndic"}[15m]) >= 3
          and on (instance, validator)
            label_replace(syndic_build_info{job="syndic"}, "validator", "$1", "institution", "(.+)")
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Validator {{ $labels.validator }} misses more than 20% of its leader slots"
          runbook: docs/operate/alerts.md#syndicmissedproposals

      - alert: SyndicClockOffset
        expr: |
          max without (condition, subject, verdict) (
            syndic_condition{job="syndic", condition="clock", verdict=~"warning|failed"}
          )
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from its peers' by more than half of clock_drift_max"
          runbook: docs/operate/alerts.md#syndicclockoffset

      - alert: SyndicEquivocation
        expr: increase(syndic_evidence_seen_total{job="syndic"}[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has seen a validator sign conflicting messages"
          runbook: docs/operate/alerts.md#syndicequivocation

      - alert: SyndicProtocolUnsupported
        expr: syndic_protocol_wanted{job="syndic"} > syndic_protocol_known{job="syndic"}
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not support the approved protocol version {{ $value }}"
          runbook: docs/operate/alerts.md#syndicprotocolunsupported

      # Every epoch renews the reveal chains, so this concerns networks with epoch_length = 0.
      - alert: SyndicRevealLinksLow
        expr: |
          predict_linear(syndic_reveal_links_left{job="syndic"}[6h], 14 * 86400) < 0
          and changes(syndic_epoch{job="syndic"}[2d]) == 0
        for: 2h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} expects a reveal chain to run out within 14 days"
          runbook: docs/operate/alerts.md#syndicreveallinkslow

  - name: syndic-resources
    rules:
      # The condition `disk` warns earlier, and fails later.
      - alert: SyndicDiskAlmostFull
        expr: syndic_disk_free_bytes{job="syndic"} < 2^30
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has less than 1 GiB of free disk space"
          runbook: docs/operate/alerts.md#syndicdiskalmostfull

      - alert: SyndicDiskFilling
        expr: predict_linear(syndic_disk_free_bytes{job="syndic"}[6h], 4 * 86400) < 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ $labels.instance }} will be full within 4 days"
          runbook: docs/operate/alerts.md#syndicdiskfilling

      - alert: SyndicDiskSlow
        expr: histogram_quantile(0.99, rate(syndic_journal_write_seconds_bucket{job="syndic"}[5m])) > 0.25
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "More than 1% of vote journal writes on {{ $labels.instance }} take over 250 ms"
          runbook: docs/operate/alerts.md#syndicdiskslow

      - alert: SyndicOpenFilesHigh
        expr: syndic_open_files{job="syndic"} > 0.8 * syndic_open_files_max{job="syndic"}
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} uses more than 80% of its open file limit"
          runbook: docs/operate/alerts.md#syndicopenfileshigh

      - alert: SyndicStateNearlyFull
        expr: syndic_state_quota_used{job="syndic"} > 0.9 * syndic_state_entries_max{job="syndic"}
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "More than 90% of the state quota on {{ $labels.instance }} is used"
          runbook: docs/operate/alerts.md#syndicstatenearlyfull

      - alert: SyndicLogLinesDropped
        expr: |
          increase(syndic_log_lines_dropped_total{job="syndic"}[15m]) > 0
          or increase(syndic_access_log_lines_dropped_total{job="syndic"}[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has dropped lines of its log or access log"
          runbook: docs/operate/alerts.md#syndicloglinesdropped

  - name: syndic-access
    rules:
      - alert: SyndicCertificateExpiring
        expr: |
          max without (condition, subject, verdict) (label_replace(
            syndic_condition{job="syndic", condition="certificate", subject!="", verdict=~"warning|failed"},
            "listener", "$1", "subject", "(.+)"
          ))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The {{ $labels.listener }} certificate of {{ $labels.instance }} has less than 21 days left"
          runbook: docs/operate/alerts.md#syndiccertificateexpiring

      - alert: SyndicCertificateExpiryImminent
        expr: syndic_tls_certificate_expiry_timestamp_seconds{job="syndic"} - time() < 2 * 86400
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "The {{ $labels.listener }} certificate of {{ $labels.instance }} has less than 2 days left"
          runbook: docs/operate/alerts.md#syndiccertificateexpiryimminent

      - alert: SyndicReloadFailed
        expr: |
          max without (condition, subject, verdict) (
            syndic_condition{job="syndic", condition=~"reload|credentials-file", verdict="warning"}
          )
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} could not reload its configuration"
          runbook: docs/operate/alerts.md#syndicreloadfailed

      # A health check answers 503 by design.
      - alert: SyndicHttpErrors
        expr: |
          sum without (route, status) (
            rate(syndic_http_requests_total{job="syndic", route!~"/health/.*", status=~"5.."}[5m])
          )
          > 0.05 * sum without (route, status) (
            rate(syndic_http_requests_total{job="syndic", route!~"/health/.*"}[5m])
          )
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "More than 5% of requests to the {{ $labels.listener }} listener of {{ $labels.instance }} fail"
          runbook: docs/operate/alerts.md#syndichttperrors

      - alert: SyndicCredentialExpiring
        expr: |
          max without (condition, subject, verdict) (
            syndic_condition{job="syndic", condition="credential", verdict="warning"}
          )
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A credential of {{ $labels.instance }} has less than 21 days left"
          runbook: docs/operate/alerts.md#syndiccredentialexpiring

      - alert: SyndicCaExpiring
        expr: |
          max without (condition, subject, verdict) (
            syndic_condition{job="syndic", condition="authority", verdict=~"warning|failed"}
          )
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A certificate authority of {{ $labels.instance }} has less than 90 days left"
          runbook: docs/operate/alerts.md#syndiccaexpiring

  - name: syndic-machines
    rules:
      - alert: SyndicUpstreamDisconnected
        expr: |
          max without (condition, subject, verdict) (
            syndic_condition{job="syndic", condition="upstream", verdict=~"warning|failed"}
          )
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "An upstream of the replica {{ $labels.instance }} is not connected, or is behind"
          runbook: docs/operate/alerts.md#syndicupstreamdisconnected

      - alert: SyndicReplicaDisconnected
        expr: syndic_replicas_connected{job="syndic"} < syndic_replicas_configured{job="syndic"}
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "A replica of {{ $labels.instance }} is not connected"
          runbook: docs/operate/alerts.md#syndicreplicadisconnected

      # The condition `replica` warns of a replica that is disconnected or behind. This rule subtracts the former.
      - alert: SyndicReplicaBehind
        expr: |
          count without (condition, subject, verdict) (syndic_condition{job="syndic", condition="replica", verdict="warning"})
            > syndic_replicas_configured{job="syndic"} - syndic_replicas_connected{job="syndic"}
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A replica of {{ $labels.instance }} is more than ready_behind blocks behind"
          runbook: docs/operate/alerts.md#syndicreplicabehind

      - alert: SyndicStandbyDisconnected
        expr: |
          max without (condition, subject, verdict) (
            syndic_condition{job="syndic", condition="partner", verdict="warning"}
          )
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The other machine of the institution of {{ $labels.instance }} is not connected, or is behind"
          runbook: docs/operate/alerts.md#syndicstandbydisconnected

      - alert: SyndicJailed
        expr: syndic_jailed{job="syndic"} == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The validator of the institution of {{ $labels.instance }} is jailed"
          runbook: docs/operate/alerts.md#syndicjailed

      # The condition is ok during each new attempt, so the rule averages over several.
      - alert: SyndicBackfillStuck
        expr: |
          avg_over_time(syndic_backfill_stuck{job="syndic"}[15m]) > 0.5
          and on (instance) max_over_time(syndic_condition{job="syndic", condition="backfill", verdict="warning"}[15m])
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The backfill of {{ $labels.instance }} has made no progress for 1 hour"
          runbook: docs/operate/alerts.md#syndicbackfillstuck

      - alert: SyndicBankStoreDown
        expr: |
          max without (condition, subject, verdict) (
            syndic_condition{job="syndic", condition="bank-store", verdict="failed"}
          )
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot use the bank store"
          runbook: docs/operate/alerts.md#syndicbankstoredown

      # One backed-up node of an institution is enough.
      - alert: SyndicBackupOld
        expr: |
          time() - max by (chain, institution) (
            syndic_backup_last_success_timestamp_seconds{job="syndic"}
            * on (instance) group_left (chain, institution) syndic_build_info{job="syndic"}
          ) > 36 * 3600
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "No node of {{ $labels.institution }} has been backed up for 36 hours"
          runbook: docs/operate/alerts.md#syndicbackupold

  # The scrape job of the gateways must be named "syndic-gateway".
  - name: syndic-gateway
    rules:
      - alert: SyndicGatewayDown
        expr: up{job="syndic-gateway"} == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Prometheus cannot scrape the gateway {{ $labels.instance }}"
          runbook: docs/operate/alerts.md#syndicgatewaydown

      # If you scrape the gateways of several banks, give each target a label `bank`.
      - alert: SyndicGatewaysAllDown
        expr: max by (job, bank) (up{job="syndic-gateway"}) == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "Prometheus cannot scrape any gateway, so payments between banks have stopped"
          runbook: docs/operate/alerts.md#syndicgatewaysalldown

      - alert: SyndicGatewayStopped
        expr: syndic_gateway_stopped{job="syndic-gateway"} == 1
        labels:
          severity: critical
        annotations:
          summary: "The gateway {{ $labels.instance }} has stopped and needs an operator"
          runbook: docs/operate/alerts.md#syndicgatewaystopped

      - alert: SyndicGatewayCutOff
        expr: |
          syndic_gateway_up{job="syndic-gateway"} == 0
          unless on (instance) syndic_gateway_stopped{job="syndic-gateway"} == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The gateway {{ $labels.instance }} is cut off from one side: {{ $labels.part }}"
          runbook: docs/operate/alerts.md#syndicgatewaycutoff

      # Above the default of max_wait_seconds, after which a payment without liquidity is returned.
      - alert: SyndicGatewayPaymentsWaiting
        expr: syndic_gateway_oldest_queued_seconds{job="syndic-gateway"} > 120
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "A payment on {{ $labels.channel }} has waited at {{ $labels.instance }} for more than 2 minutes"
          runbook: docs/operate/alerts.md#syndicgatewaypaymentswaiting

      # A busy gateway often has a bundle to book, so the rule also requires that none was booked.
      - alert: SyndicGatewayBookingStuck
        expr: |
          min_over_time(syndic_gateway_unbooked_bundles{job="syndic-gateway"}[5m]) > 0
          unless on (instance) sum by (instance) (increase(syndic_gateway_payments_total{job="syndic-gateway"}[5m])) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The gateway {{ $labels.instance }} has booked none of its closed bundles for 5 minutes"
          runbook: docs/operate/alerts.md#syndicgatewaybookingstuck

      - alert: SyndicGatewayShortOfLiquidity
        expr: syndic_gateway_waiting_for_liquidity{job="syndic-gateway"} == 1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "The shared ledger refuses the payments of {{ $labels.instance }} on {{ $labels.channel }}"
          runbook: docs/operate/alerts.md#syndicgatewayshortofliquidity

      - alert: SyndicGatewayScreeningFailing
        expr: increase(syndic_gateway_screening_failures_total{job="syndic-gateway"}[5m]) > 0
        labels:
          severity: critical
        annotations:
          summary: "The gateway {{ $labels.instance }} rejected {{ $labels.direction }} payments because screening gave no result"
          runbook: docs/operate/alerts.md#syndicgatewayscreeningfailing

      - alert: SyndicGatewayPayerUnnamed
        expr: increase(syndic_gateway_unnamed_payers_total{job="syndic-gateway"}[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "The gateway {{ $labels.instance }} has screened a payment whose payer has no name"
          runbook: docs/operate/alerts.md#syndicgatewaypayerunnamed

      - alert: SyndicGatewayPaymentHeld
        expr: syndic_gateway_oldest_held_seconds{job="syndic-gateway"} > 3600
        labels:
          severity: warning
        annotations:
          summary: "A payment at {{ $labels.instance }} has waited for a review for over an hour"
          runbook: docs/operate/alerts.md#syndicgatewaypaymentheld

      - alert: SyndicGatewayBundlesFailing
        expr: increase(syndic_gateway_bundles_total{job="syndic-gateway", outcome=~"rejected|expired|cancelled"}[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "The gateway {{ $labels.instance }} saw {{ $labels.direction }} bundles close as {{ $labels.outcome }}"
          runbook: docs/operate/alerts.md#syndicgatewaybundlesfailing

      - alert: SyndicGatewaySuspense
        expr: increase(syndic_gateway_suspense_total{job="syndic-gateway"}[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "The gateway {{ $labels.instance }} has parked a payment in the suspense account"
          runbook: docs/operate/alerts.md#syndicgatewaysuspense

      # Two gateways sometimes race, and a node sometimes restarts, so single failures are normal.
      - alert: SyndicGatewayJobFailing
        expr: sum by (job, instance) (increase(syndic_gateway_failures_total{job="syndic-gateway"}[5m])) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "A job of the gateway {{ $labels.instance }} has been failing for 15 minutes"
          runbook: docs/operate/alerts.md#syndicgatewayjobfailing
