# Alert rules for Prometheus: nodes are the job "quorumbook", settlers "quorumbook-settler",
# recorders and publishers "quorumbook-history", web processes "quorumbook-web",
# the audit of the vault "quorumbook-vault-audit".
# A process that is down has no series. So critical alerts read ALERTS, and stay until it answers again.
# severity: critical = act now; warning = act within the working day.
# docs/operate/monitoring.md says how to load the rules, and how to make the links open from a pager.
# On a launched server, `machine sync` undoes changes to these rules, and keeps rules with other names.

groups:
  - name: quorumbook-cluster
    rules:
      - alert: QuorumbookNoLeader
        # The last hour says which clusters there are; after that, the alert itself does.
        expr: |
          (
            count by (cluster) (last_over_time(quorumbook_is_leader[1h]))
            or count by (cluster) (ALERTS{alertname="QuorumbookNoLeader", cluster!=""}) and on () (min(up{job="quorumbook"}) == 0 or absent(quorumbook_is_leader))
          ) unless on (cluster) (quorumbook_is_leader == 1)
          or on () max(up{job="quorumbook"}) == 0
        for: 5s
        labels: { severity: critical }
        annotations:
          summary: "No node leads, so no command is accepted"
          runbook_url: docs/on-call/nodes.md#no-leader

      - alert: QuorumbookStatesDiffer
        expr: |
          quorumbook_diverged_peers > 0
          or on (job, instance) max without (alertname, alertstate, severity) (ALERTS{alertname="QuorumbookStatesDiffer", alertstate="firing"}) and on (job, instance) up == 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} and other nodes have different states. Stop trading"
          runbook_url: docs/on-call/nodes.md#nodes-have-different-states

      - alert: QuorumbookNodeDown
        expr: up{job="quorumbook"} == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          runbook_url: docs/on-call/nodes.md#a-node-is-down

      - alert: QuorumbookNodeRestarts
        expr: changes(process_start_time_seconds{job="quorumbook"}[30m]) > 2
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has restarted {{ $value }} times in 30 minutes"
          runbook_url: docs/on-call/nodes.md#a-node-is-down

      - alert: QuorumbookNodeIsolated
        expr: quorumbook_leader == 0 and on (cluster) quorumbook_is_leader == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} runs, but does not reach the leader"
          runbook_url: docs/on-call/nodes.md#nodes-do-not-reach-each-other

      - alert: QuorumbookNodeLags
        expr: quorumbook_peer_lag_entries > 100
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Node {{ $labels.peer }} is {{ $value }} log entries behind the leader"
          runbook_url: docs/on-call/nodes.md#a-node-is-behind

      - alert: QuorumbookNodeMakesNoProgress
        expr: quorumbook_making_progress == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} runs, but is behind or waits for its disk. Restart no other node"
          runbook_url: docs/on-call/nodes.md#a-node-is-behind

      - alert: QuorumbookNodeRecovers
        expr: quorumbook_recovering == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has lost data, and its vote does not count yet"
          runbook_url: docs/on-call/nodes.md#a-truncated-journal

      - alert: QuorumbookFrequentElections
        expr: sum by (cluster) (increase(quorumbook_elections_total[15m])) > 5
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanize }} elections in 15 minutes"
          runbook_url: docs/on-call/nodes.md#frequent-elections

      # Asks the leader, because a node that is cut off keeps an old list.
      - alert: QuorumbookMemberChangeStuck
        expr: max by (cluster) (quorumbook_members_changing and on (job, instance) quorumbook_is_leader == 1) == 1
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "A change of the members has not ended for 30 minutes"
          runbook_url: docs/operate/bare-nodes.md#when-a-change-does-not-end

      - alert: QuorumbookPeersRefused
        expr: sum by (cluster, instance, kind) (rate(quorumbook_peer_refusals_total[5m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: connections between nodes are refused ({{ $labels.kind }})"
          runbook_url: docs/on-call/nodes.md#nodes-do-not-reach-each-other

      - alert: QuorumbookCertificateEnds
        expr: quorumbook_certificate_end_seconds - time() < 30 * 86400
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: {{ $labels.file }} ends in {{ $value | humanizeDuration }}"
          runbook_url: docs/on-call/nodes.md#a-certificate-ends

      - alert: QuorumbookCertificateEndsThisWeek
        expr: quorumbook_certificate_end_seconds - time() < 7 * 86400
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }}: {{ $labels.file }} ends in {{ $value | humanizeDuration }}"
          runbook_url: docs/on-call/nodes.md#a-certificate-ends

  - name: quorumbook-time
    rules:
      - alert: QuorumbookClockWrong
        expr: abs(quorumbook_clock_offset_seconds) > 0.1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from the others by {{ $value | humanizeDuration }}"
          runbook_url: docs/on-call/nodes.md#a-clock-is-wrong

      - alert: QuorumbookLogTimeWrong
        expr: abs(quorumbook_log_time_offset_seconds) > 1
        for: 10s
        labels: { severity: critical }
        annotations:
          summary: "The exchange's time differs from the clock of {{ $labels.instance }} by {{ $value | humanizeDuration }}"
          runbook_url: docs/on-call/nodes.md#a-clock-is-wrong

  - name: quorumbook-disk
    rules:
      - alert: QuorumbookDiskFillsUp
        expr: quorumbook_disk_free_bytes < 10e9
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The disk of {{ $labels.instance }} has {{ $value | humanize1024 }}B left"
          runbook_url: docs/on-call/nodes.md#a-full-disk

      - alert: QuorumbookDiskFull
        expr: |
          quorumbook_disk_free_bytes < 2e9
          or on (job, instance) max without (alertname, alertstate, severity) (ALERTS{alertname="QuorumbookDiskFull", alertstate="firing"}) and on (job, instance) up == 0
        labels: { severity: critical }
        annotations:
          summary: "The disk of {{ $labels.instance }} has less than 2 GB left: snapshots stop, then the node"
          runbook_url: docs/on-call/nodes.md#a-full-disk

      - alert: QuorumbookNoSnapshots
        # The journal is cut after each snapshot, so it holds less than two intervals and a margin.
        expr: quorumbook_journal_bytes > 1e9 unless quorumbook_journal_bytes < 3 * quorumbook_checkpoint_interval_bytes
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The journal of {{ $labels.instance }} has grown to {{ $value | humanize1024 }}B: no snapshot shortens it"
          runbook_url: docs/on-call/nodes.md#no-new-snapshots

      - alert: QuorumbookSlowDisk
        expr: histogram_quantile(0.99, rate(quorumbook_fsync_seconds_bucket[5m])) > 0.02
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: one disk sync in a hundred takes {{ $value | humanizeDuration }} or more"
          runbook_url: docs/on-call/nodes.md#a-slow-disk

  - name: quorumbook-trading
    rules:
      - alert: QuorumbookTradingStandsStill
        # Without a leader that answers, QuorumbookNoLeader fires instead.
        expr: min by (cluster) (quorumbook_standstill_seconds and on (job, instance) quorumbook_is_leader == 1) > 0
        for: 5s
        labels: { severity: critical }
        annotations:
          summary: "A node leads, but executes no commands"
          runbook_url: docs/on-call/runbook.md#trading-stands-still

      - alert: QuorumbookTradingStopped
        # After each change of leader, the exchange is post-only for a moment.
        expr: max by (cluster, restriction) (quorumbook_trading_restricted{restriction!="post_only"} and on (job, instance) quorumbook_is_leader == 1) == 1
        for: 10s
        labels: { severity: critical }
        annotations:
          summary: "The exchange rejects all orders ({{ $labels.restriction }})"
          runbook_url: docs/on-call/runbook.md#trading-is-stopped

      - alert: QuorumbookResultsDelayed
        # The highest value of any node, because a node that replays its log counts up from 0.
        expr: max by (cluster) (quorumbook_results_delayed_seconds_total) - max by (cluster) (min_over_time(quorumbook_results_delayed_seconds_total[10m])) > 10
        labels: { severity: warning }
        annotations:
          summary: "Gaps in the log have delayed payouts by {{ $value | humanizeDuration }}"
          runbook_url: docs/on-call/runbook.md#results-are-delayed

      - alert: QuorumbookCommandsSlow
        expr: histogram_quantile(0.99, rate(quorumbook_stage_seconds_bucket{stage="total"}[5m])) > 0.25
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "One command in a hundred takes {{ $value | humanizeDuration }} or more"
          runbook_url: docs/on-call/runbook.md#commands-are-slow

      - alert: QuorumbookCommandsWait
        expr: quorumbook_pending_bytes > 8e6
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanize1024 }}B of commands wait at {{ $labels.instance }}"
          runbook_url: docs/on-call/runbook.md#commands-are-slow

      - alert: QuorumbookLongPauses
        # A bucket ends at 2.1 ms.
        expr: histogram_quantile(1, rate(quorumbook_checkpoint_pause_seconds_bucket[10m])) > 0.0021
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} stops for up to {{ $value | humanizeDuration }} while it takes a snapshot"
          runbook_url: docs/on-call/nodes.md#long-pauses

      - alert: QuorumbookClientsRefused
        expr: rate(quorumbook_refusals_total{code="TOO_MANY_CONNECTIONS"}[5m]) > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is full and refuses clients"
          runbook_url: docs/on-call/nodes.md#clients-are-refused

      - alert: QuorumbookConnectionsNearlyFull
        expr: quorumbook_connections > 0.9 * quorumbook_connections_max
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} connections, nine tenths of its room"
          runbook_url: docs/on-call/nodes.md#clients-are-refused

      - alert: QuorumbookLimitNearlyUsed
        expr: max by (cluster, limit) (quorumbook_limit_used / quorumbook_limit) >= 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the exchange's limit {{ $labels.limit }} are in use"
          runbook_url: docs/operate/daily-work.md#when-a-limit-is-nearly-used

      - alert: QuorumbookFewOpenFiles
        expr: process_open_fds{job="quorumbook"} > 0.9 * process_max_fds
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} open files, nine tenths of its limit"
          runbook_url: docs/on-call/nodes.md#clients-are-refused

  - name: quorumbook-settlement
    rules:
      - alert: QuorumbookVaultAttacked
        # One settler alone may have a chain node that lies; two or more do not err in the same way.
        expr: count by (cluster) (quorumbook_settler_alarm{alarm=~"foreign_batch|other_batch"} == 1 or on (job, instance, alarm) ALERTS{alertname="QuorumbookSettlerAlarm", alarm=~"foreign_batch|other_batch"} and on (job, instance) up == 0) > 1
        labels: { severity: critical }
        annotations:
          summary: "The vault settles batches that are not the exchange's. Call the vault's guardian NOW: there are ten minutes"
          runbook_url: docs/on-call/stolen-keys.md#when-settlers-alarm-foreign_batch

      - alert: QuorumbookUnannouncedKeys
        # One settler is enough: a thief who has a settler's machine can announce the keys there.
        expr: count by (cluster) (quorumbook_settler_alarm{alarm="unannounced_keys"} == 1 or on (job, instance, alarm) ALERTS{alertname="QuorumbookSettlerAlarm", alarm="unannounced_keys"} and on (job, instance) up == 0) > 0
        labels: { severity: critical }
        annotations:
          summary: "New signers wait in the vault, and nobody has announced them. Unless the operators have proposed them, call the vault's guardian NOW"
          runbook_url: docs/on-call/stolen-keys.md#when-settlers-alarm-unannounced_keys

      - alert: QuorumbookVaultAuditFails
        expr: |
          quorumbook_vault_audit_alarm == 1
          or on (job, instance, alarm) max without (alertname, alertstate, severity) (ALERTS{alertname="QuorumbookVaultAuditFails", alertstate="firing"}) and on (job, instance) up == 0
        labels: { severity: critical }
        annotations:
          summary: "The vault fails its audit: {{ $labels.alarm }}. Call the vault's guardian NOW: there are ten minutes"
          runbook_url: docs/on-call/stolen-keys.md#when-the-audit-has-an-alarm

      - alert: QuorumbookVaultNotAudited
        expr: quorumbook_vault_audit_up_to_date == 0 or up{job="quorumbook-vault-audit"} == 0
        for: 3m
        labels: { severity: critical }
        annotations:
          summary: "The audit {{ $labels.instance }} does not check the vault's new batches"
          runbook_url: docs/on-call/stolen-keys.md#when-the-audit-has-an-alarm

      - alert: QuorumbookSettlerAlarm
        expr: |
          quorumbook_settler_alarm == 1
          or on (job, instance, alarm) max without (alertname, alertstate, severity) (ALERTS{alertname="QuorumbookSettlerAlarm", alertstate="firing"}) and on (job, instance) up == 0
        labels: { severity: critical }
        annotations:
          summary: "The settler {{ $labels.instance }} has the alarm {{ $labels.alarm }}"
          runbook_url: docs/on-call/settlement.md#alarms

      - alert: QuorumbookNodeCannotConfirm
        expr: |
          max without (reason) (quorumbook_statement_blocked) == 1
          or quorumbook_confirmations_required == 0 and on (cluster) quorumbook_confirmations_required == 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not state its history, so batches may wait"
          runbook_url: docs/on-call/settlement.md#a-batch-is-not-confirmed

      - alert: QuorumbookSettlerDown
        expr: up{job="quorumbook-settler"} == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The settler {{ $labels.instance }} does not answer"
          runbook_url: docs/on-call/settlement.md#a-settler-is-down

      - alert: QuorumbookNoSettler
        # Without a settler, no other alert of this group can begin.
        expr: max by (job) (up{job="quorumbook-settler"}) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "No settler answers: nothing is settled, and nobody watches the vault"
          runbook_url: docs/on-call/settlement.md#a-settler-is-down

      - alert: QuorumbookBatchWaits
        expr: quorumbook_settler_batch_waiting_seconds > 600
        labels: { severity: critical }
        annotations:
          summary: "A signed batch has not been on the chain for {{ $value | humanizeDuration }}"
          runbook_url: docs/on-call/settlement.md#a-batch-is-not-on-the-chain

      - alert: QuorumbookBatchesUnsigned
        # With version 3 of the vault only one batch waits, however long that takes.
        expr: |
          max by (cluster) (quorumbook_settler_batch{step="signed"}) - max by (cluster) (quorumbook_settler_batch{step="posted"}) > 5
          or min by (cluster) (quorumbook_settler_batch_unposted_seconds) > 300
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Sealed batches do not reach the chain"
          runbook_url: docs/on-call/settlement.md#a-batch-is-not-on-the-chain

      - alert: QuorumbookGasExpensive
        expr: quorumbook_settler_gas_price_wei > 0.5 * quorumbook_settler_gas_price_max_wei
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Gas costs {{ $value | humanize }}wei, more than half of what {{ $labels.instance }} may pay"
          runbook_url: docs/on-call/settlement.md#gas-runs-out-or-is-expensive

      - alert: QuorumbookGasLow
        expr: quorumbook_settler_gas_days_left < 3 or quorumbook_claimer_gas_days_left < 3 or quorumbook_payer_gas_days_left < 3
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The ETH of {{ $labels.instance }} lasts {{ $value | humanize }} more days"
          runbook_url: docs/on-call/settlement.md#gas-runs-out-or-is-expensive

      - alert: QuorumbookDepositsStuck
        expr: quorumbook_settler_deposit_waiting_seconds > 3600
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "A deposit has waited for over an hour"
          runbook_url: docs/on-call/settlement.md#deposits-are-not-credited

      - alert: QuorumbookFastDepositsSuspended
        expr: quorumbook_settler_fast_deposits_suspended == 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "A settler waits for final deposits, although they should be fast"
          runbook_url: docs/on-call/settlement.md#deposits-are-not-credited

      - alert: QuorumbookProvidersDiffer
        expr: quorumbook_chain_provider_differs == 1
        labels: { severity: critical }
        annotations:
          summary: "Another chain provider of {{ $labels.instance }} contradicts {{ $labels.provider }}"
          runbook_url: docs/on-call/settlement.md#a-chain-provider-fails

      - alert: QuorumbookProviderFails
        expr: avg_over_time(quorumbook_chain_provider_failing[10m]) > 0.5 and increase(quorumbook_chain_provider_calls_total[10m]) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot use the chain provider {{ $labels.provider }}"
          runbook_url: docs/on-call/settlement.md#a-chain-provider-fails

      - alert: QuorumbookChainUnanswered
        expr: sum by (cluster, instance, duty) (rate(quorumbook_settler_unanswered_total[10m])) > 0.02
        labels: { severity: warning }
        annotations:
          summary: "The settler {{ $labels.instance }} often gets no answer ({{ $labels.duty }})"
          runbook_url: docs/on-call/settlement.md#a-chain-provider-fails

  - name: quorumbook-history
    rules:
      - alert: QuorumbookHistoryBehind
        # Recorders that stand by say nothing about the lag.
        expr: min by (job) (quorumbook_history_lag_seconds) > 60
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The history has been behind the exchange for {{ $value | humanizeDuration }}"
          runbook_url: docs/on-call/servers.md#the-history-is-behind

      - alert: QuorumbookHistoryStopped
        expr: sum by (job) (quorumbook_history_recording) == 0 or up{job="quorumbook-history"} == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ if $labels.instance }}The recorder or publisher {{ $labels.instance }} does not answer{{ else }}No recorder writes the history{{ end }}"
          runbook_url: docs/on-call/servers.md#the-history-is-behind

      - alert: QuorumbookHistoryGap
        expr: max by (job) (max_over_time(quorumbook_history_gap[1m])) == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The nodes have deleted events that the history lacks: run `quorumbook history rebuild` on the recorder's server"
          runbook_url: docs/on-call/servers.md#fill-a-gap

      - alert: QuorumbookHistoryDaysMissing
        # A day with a billion events may need hours.
        expr: quorumbook_history_day_failing == 1 or quorumbook_history_day_lag_seconds > 4 * 3600
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The recorder {{ $labels.instance }} does not make the files of finished days"
          runbook_url: docs/on-call/servers.md#the-days-files-are-missing

      - alert: QuorumbookHistoryNotExported
        expr: quorumbook_history_exporter_lag_seconds > 60
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The export to Parquet has been behind or failing for {{ $value | humanizeDuration }}"
          runbook_url: docs/on-call/servers.md#the-history-is-behind

      - alert: QuorumbookHistoryUnpublished
        expr: quorumbook_history_publisher_lag_seconds > 60
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The publisher has been behind or failing for {{ $value | humanizeDuration }}"
          runbook_url: docs/on-call/servers.md#the-history-is-behind

  - name: quorumbook-webhooks
    rules:
      - alert: QuorumbookWebhooksBehind
        expr: quorumbook_webhooks_lag_seconds > 300
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The receiver {{ $labels.receiver }} of webhooks is {{ $value | humanizeDuration }} behind"
          runbook_url: docs/operate/exports.md#when-a-receiver-is-behind

      - alert: QuorumbookWebhooksStopped
        expr: quorumbook_webhooks_healthy == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The sender of webhooks cannot read the history"
          runbook_url: docs/operate/exports.md#when-the-sender-has-stopped

  - name: quorumbook-desk
    rules:
      - alert: QuorumbookDeskFails
        expr: up{job="quorumbook-desk"} == 0 or quorumbook_desk_healthy == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The desk's API at {{ $labels.instance }} cannot list markets or sign results"
          runbook_url: docs/markets/desk-api.md#when-it-fails

  - name: quorumbook-scheduler
    rules:
      - alert: QuorumbookSchedulerFails
        # One healthy scheduler is enough.
        expr: count by (job) (up{job="quorumbook-scheduler"}) unless on (job) (quorumbook_scheduler_healthy == 1)
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "No scheduler works: series will run out of markets"
          runbook_url: docs/markets/markets-file.md#when-the-scheduler-fails

      - alert: QuorumbookMarketChanged
        expr: max by (job, series) (quorumbook_scheduler_changed_lately) == 1
        labels: { severity: critical }
        annotations:
          summary: "A market of the series {{ $labels.series }} differs from its file: a creator's key may be stolen"
          runbook_url: docs/markets/markets-file.md#when-a-market-was-changed

      - alert: QuorumbookPeriodMissed
        expr: max by (job, series) (quorumbook_scheduler_missed_lately) == 1
        labels: { severity: warning }
        annotations:
          summary: "A period of the series {{ $labels.series }} has ended without a market"
          runbook_url: docs/markets/markets-file.md#when-the-scheduler-fails

  - name: quorumbook-resolver
    rules:
      - alert: QuorumbookResolverDown
        expr: up{job="quorumbook-resolver"} == 0 or quorumbook_resolver_ready == 0 or quorumbook_resolver_publishing == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The resolver {{ $labels.instance }} does not answer, or lacks the cluster or the database"
          runbook_url: docs/markets/resolvers.md#when-a-result-is-late-or-contested

      - alert: QuorumbookSourceFails
        expr: quorumbook_resolver_failing_markets > 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The resolver {{ $labels.instance }} cannot resolve {{ $value }} markets"
          runbook_url: docs/markets/resolvers.md#when-a-result-is-late-or-contested

      - alert: QuorumbookResultLate
        expr: max by (job) (quorumbook_resolver_waiting_seconds) > 1800
        # A resolver that has just started counts every closed market until it has queried it.
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "A market has had no proposal for {{ $value | humanizeDuration }} since its end"
          runbook_url: docs/markets/resolvers.md#when-a-result-is-late-or-contested

      - alert: QuorumbookResultContested
        expr: |
          quorumbook_resolver_contested_markets > 0
          or on (job, instance) max without (alertname, alertstate, severity) (ALERTS{alertname="QuorumbookResultContested", alertstate="firing"}) and on (job, instance) up == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "A result is disputed, or will be paid although the resolver {{ $labels.instance }} has read another"
          runbook_url: docs/markets/resolvers.md#when-a-result-is-late-or-contested

  - name: quorumbook-claimer
    rules:
      - alert: QuorumbookClaimerDown
        expr: up{job="quorumbook-claimer"} == 0 or quorumbook_claimer_ready == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The claimer cannot claim withdrawals"
          runbook_url: docs/markets/rewards.md#when-withdrawals-do-not-arrive

      - alert: QuorumbookClaimBudgetLow
        expr: |
          quorumbook_claimer_claims_left < quorumbook_claimer_claims_open
          or quorumbook_claimer_spent_eth >= 0.8 * quorumbook_claimer_budget_eth
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The claimer has used 80% of today's budget, or cannot pay for the withdrawals that wait"
          runbook_url: docs/markets/rewards.md#when-withdrawals-do-not-arrive

      - alert: QuorumbookRelayBudgetLow
        expr: quorumbook_claimer_relays_left < 20
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The relayer can pay for fewer than 20 more deposits and transfers today"
          runbook_url: docs/markets/rewards.md#deposits-and-transfers-without-eth

      - alert: QuorumbookClaimsLate
        expr: quorumbook_claimer_late_seconds > 600
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "A withdrawal has been payable for over ten minutes, and is not paid"
          runbook_url: docs/markets/rewards.md#when-withdrawals-do-not-arrive

  - name: quorumbook-granter
    rules:
      - alert: QuorumbookGrantsFailing
        expr: |
          up{job="quorumbook-granter"} == 0 or quorumbook_granter_ready == 0
          or quorumbook_granter_waiting_seconds > 60
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "New users do not get their play money"
          runbook_url: docs/markets/play-money.md#when-grants-do-not-arrive

  - name: quorumbook-payer
    rules:
      - alert: QuorumbookRewardsFailing
        expr: up{job="quorumbook-payer"} == 0 or quorumbook_payer_ready == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Rewards are not calculated, or not paid"
          runbook_url: docs/markets/rewards.md#when-rewards-are-not-paid

  - name: quorumbook-backup
    rules:
      - alert: QuorumbookBackupFailing
        expr: up{job="quorumbook-backup"} == 0 or quorumbook_backup_ready == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not copy log, database or backups, or cannot delete old ones"
          runbook_url: docs/on-call/servers.md#when-backups-fail

      # The age needs no right clock on the program's machine. The date counts while no program knows the age.
      - alert: QuorumbookBackupMissing
        expr: (min(quorumbook_backup_age_seconds) or time() - max(max_over_time(quorumbook_backup_newest_timestamp_seconds[1d]))) > 1.25 * max(last_over_time(quorumbook_backup_period_seconds[1d])) or (count(up{job="quorumbook-backup"}) unless count(last_over_time(quorumbook_backup_period_seconds[1d])))
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "The newest backup is overdue"
          runbook_url: docs/on-call/servers.md#when-backups-fail

      - alert: QuorumbookBackupExpiryFailing
        expr: quorumbook_backup_expiry_failing == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot delete old backups, so the store grows"
          runbook_url: docs/on-call/servers.md#when-backups-fail

      - alert: QuorumbookBackupUntried
        expr: min(quorumbook_backup_untried_seconds) > 2 * 86400
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "No backup has passed a trial for two days"
          runbook_url: docs/on-call/servers.md#when-backups-fail

  - name: quorumbook-maker
    rules:
      - alert: QuorumbookMakerDown
        expr: up{job="quorumbook-maker"} == 0 or quorumbook_maker_ready == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The market maker does not trade"
          runbook_url: docs/markets/market-maker.md#when-the-maker-fails

      - alert: QuorumbookMakerRejected
        expr: quorumbook_maker_hindered_markets > 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The market maker lacks cash, or is stopped by a limit, in {{ $value }} markets"
          runbook_url: docs/markets/market-maker.md#when-the-maker-fails

      - alert: QuorumbookOddsCreditsLow
        expr: predict_linear(quorumbook_maker_odds_credits_left[360m], 2 * 86400) <= 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The credits for the outside odds of {{ $labels.table }} last less than two days"
          runbook_url: docs/markets/market-maker.md#credits

      - alert: QuorumbookLeagueWithoutOdds
        expr: quorumbook_maker_league_without_odds == 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The market maker has no usable odds for {{ $labels.league }}"
          runbook_url: docs/markets/market-maker.md#check-the-pairings

      - alert: QuorumbookHouseFailing
        expr: quorumbook_maker_house_failing == 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The house cannot offer parlays as it is set up"
          runbook_url: docs/markets/parlays.md#when-the-house-fails

      - alert: QuorumbookHouseNearlyFull
        expr: quorumbook_maker_house_used_ratio > 0.8
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The house has used over 80% of its cash, or of its limit on losses or open parlays"
          runbook_url: docs/markets/parlays.md#when-the-house-fails

  - name: quorumbook-web
    rules:
      - alert: QuorumbookWebUnavailable
        expr: count by (job) (up{job="quorumbook-web"}) unless on (job) (quorumbook_web_ready == 1)
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "No web process accepts orders"
          runbook_url: docs/on-call/runbook.md#a-web-process-fails

      - alert: QuorumbookWebDown
        expr: up{job="quorumbook-web"} == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Web process {{ $labels.instance }} does not answer"
          runbook_url: docs/on-call/runbook.md#a-web-process-fails

      - alert: QuorumbookWebCheckFails
        expr: quorumbook_web_check_ok{check!~"database|capacity|clock"} == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The check {{ $labels.check }} fails in web process {{ $labels.instance }}"
          runbook_url: docs/on-call/runbook.md#a-web-process-fails

      - alert: QuorumbookWebClockWrong
        expr: abs(quorumbook_web_clock_offset_seconds) > 2
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The clock of web process {{ $labels.instance }} differs from the exchange's by {{ $value | humanizeDuration }}"
          runbook_url: docs/on-call/nodes.md#a-clock-is-wrong

      - alert: QuorumbookWebOverloaded
        expr: quorumbook_web_check_ok{check="capacity"} == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Web process {{ $labels.instance }} is overloaded and refuses some reads or new orders. Cancels go on"
          runbook_url: docs/on-call/runbook.md#a-web-process-fails

      - alert: QuorumbookWebWithoutDatabase
        expr: quorumbook_web_check_ok{check="database"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Web process {{ $labels.instance }} has no database. Nobody can log in, and trading will stop"
          runbook_url: docs/on-call/runbook.md#web-processes-have-no-database

      - alert: QuorumbookWebErrors
        expr: >
          sum by (instance) (increase(quorumbook_web_requests_total{status=~"5.."}[5m])) > 10
          and sum by (instance) (increase(quorumbook_web_requests_total{status=~"5.."}[5m]))
          > 0.02 * sum by (instance) (increase(quorumbook_web_requests_total[5m]))
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Web process {{ $labels.instance }} has failed {{ $value | humanize }} requests in five minutes"
          runbook_url: docs/on-call/runbook.md#a-web-process-fails

      - alert: QuorumbookOrdersSlow
        # A client that waits for its own share of the processor must not wake anybody.
        # A retry that waits for its first attempt is counted with that one.
        expr: >
          sum by (instance, slowed_by) (increase(quorumbook_web_order_answers_total{slowed_by!~"none|own_share|first_attempt"}[5m])) > 10
          and sum by (instance, slowed_by) (increase(quorumbook_web_order_answers_total[5m]))
          > on (instance) group_left ()
          0.05 * sum by (instance) (increase(quorumbook_web_order_answers_total{slowed_by!="own_share"}[5m]))
        # Longer than the window, so that a single failover does not count.
        for: 6m
        labels: { severity: warning }
        annotations:
          summary: "Over 5% of the orders at web process {{ $labels.instance }} take more than 250 ms. Their time goes to: {{ $labels.slowed_by }}"
          runbook_url: docs/on-call/runbook.md#orders-are-slow-for-traders

      - alert: QuorumbookAgentServerFails
        expr: up{job="quorumbook-agent"} unless on (instance) (quorumbook_agent_server_ready == 1)
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The MCP server {{ $labels.instance }} is down, or cannot place orders"
          runbook_url: docs/on-call/runbook.md#the-server-for-agents-fails

      - alert: QuorumbookWebNearLimit
        expr: quorumbook_web_used > 0.9 * quorumbook_web_limit
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Web process {{ $labels.instance }} is near its limit of {{ $labels.resource }}"
          runbook_url: docs/on-call/runbook.md#a-web-process-fails

  - name: quorumbook-machines
    rules:
      - alert: Watchdog
        # An outside service calls you when it stops arriving. It also stops while notifications
        # fail, because no other receiver may be left to say so.
        expr: vector(1) unless on () ALERTS{alertname="QuorumbookNotificationsFail", alertstate="firing"}
        labels: { severity: none }
        annotations:
          summary: "Prometheus and Alertmanager work"
          runbook_url: docs/on-call/servers.md#the-heartbeat-has-stopped

      - alert: QuorumbookNotificationsFail
        # Alertmanager tries again every minute, so a single failure has lost nothing.
        expr: sum by (integration) (increase(alertmanager_notifications_failed_total[10m])) > 1.5
        labels: { severity: critical }
        annotations:
          summary: "Alerts do not reach a receiver of the kind {{ $labels.integration }}. Check which ones fire"
          runbook_url: docs/on-call/servers.md#a-receiver-refuses-notifications

      - alert: QuorumbookServerDown
        expr: quorumbook_machine_server_up == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.server }} does not answer on the machine of {{ $labels.instance }}"
          runbook_url: docs/on-call/servers.md#a-server-is-down

      - alert: QuorumbookSiteCertificateEnds
        expr: quorumbook_machine_site_certificate_seconds / 86400 < 10
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The site's certificate expires within ten days, and nobody can open the site after that"
          runbook_url: docs/on-call/servers.md#the-sites-certificate-ends

      - alert: QuorumbookProgramStuck
        expr: quorumbook_program_stuck == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.job }} at {{ $labels.instance }} runs, but does not finish its work"
          runbook_url: docs/on-call/runbook.md#a-program-is-stuck

      - alert: QuorumbookMachineDown
        expr: up{job="quorumbook-machine"} == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not report its disks"
          runbook_url: docs/on-call/servers.md#a-machine-is-out-of-date

      - alert: QuorumbookMachineOutOfDate
        expr: |
          quorumbook_machine_synced == 0
          or quorumbook_machine_settings_timestamp_seconds < scalar(max(quorumbook_machine_settings_timestamp_seconds))
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot update its settings, quorum or certificates"
          runbook_url: docs/on-call/servers.md#a-machine-is-out-of-date

      - alert: QuorumbookMachineDiskFillsUp
        expr: |
          quorumbook_machine_disk_free_bytes < 0.2 * quorumbook_machine_disk_size_bytes
          or quorumbook_machine_disk_free_bytes < 14 * (quorumbook_machine_disk_free_bytes offset 1d - quorumbook_machine_disk_free_bytes)
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.path }} on {{ $labels.instance }} is 80% full, or will be full in two weeks"
          runbook_url: docs/on-call/servers.md#a-disk-fills-up

      - alert: QuorumbookMachineDiskFull
        expr: |
          quorumbook_machine_disk_free_bytes < 0.05 * quorumbook_machine_disk_size_bytes
          or on (job, instance, path) max without (alertname, alertstate, severity) (ALERTS{alertname="QuorumbookMachineDiskFull", alertstate="firing"}) and on (job, instance) up == 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.path }} on {{ $labels.instance }} is 95% full"
          runbook_url: docs/on-call/servers.md#a-disk-fills-up

      - alert: QuorumbookDumpMissing
        expr: quorumbook_machine_dump_age_seconds / 86400 > 8
        labels: { severity: warning }
        annotations:
          summary: "The weekly dump of the database on {{ $labels.instance }} is overdue"
          runbook_url: docs/on-call/servers.md#a-dump-is-missing

      - alert: QuorumbookDatabaseWithoutPrimary
        expr: max by (job) (quorumbook_machine_database_primary) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Neither database server takes writes. If the primary is lost, promote the standby"
          runbook_url: docs/on-call/servers.md#the-primary-is-lost

      - alert: QuorumbookStandbyBehind
        expr: quorumbook_machine_standby_lag_seconds > 60
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The standby of {{ $labels.instance }} is down or behind, and may lack the writes of {{ $value | humanizeDuration }}"
          runbook_url: docs/on-call/servers.md#the-standby-is-behind

      - alert: QuorumbookDatabaseUnwatched
        expr: quorumbook_machine_database_watched == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "quorumbook-database has stopped on {{ $labels.instance }}, so PostgreSQL would not start there after a reboot"
          runbook_url: docs/on-call/servers.md#the-watch-has-stopped
