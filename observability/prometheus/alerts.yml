# `critical`: requests are rejected, delivery has stopped, or data is at risk.
# `warning`: some flows are stalled, or will be. Each alert has its section in docs/operate/alerts.md.
# The annotation `scope` marks an alert that cannot fire on some engine or on a node.
# The optional target label `service` tells the nodes of a network apart.
groups:
  - name: inorder-programs
    rules:
      - alert: InorderDown
        # An application with an embedded node has a job name of its own.
        expr: >-
          up{job=~"producer-service|consumer-service|relay-worker"} == 0
          or (up == 0 and on (job, instance) last_over_time(inorder_readers{component="producer"}[7d]))
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} is down. Check its log and start it."
          runbook: docs/operate/alerts.md#inorderdown
      - alert: InorderRestartsAgainAndAgain
        expr: changes(process_start_time_seconds[15m]) >= 3
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} restarted {{ $value }} times in 15 minutes. Check its exit code."
          runbook: docs/operate/alerts.md#inorderrestartsagainandagain

  - name: inorder-delivery
    rules:
      - alert: InorderRelaySilent
        expr: inorder_relay_silent_seconds > 60
        labels: {severity: critical}
        annotations:
          summary: >-
            No relay has polled the producer for {{ $value | humanizeDuration }}, so nothing is
            delivered. Start a relay, or check its connection to the producer.
          scope: "Not on a node without a relay. There, InorderReaderSilent takes its place."
          runbook: docs/operate/alerts.md#inorderrelaysilent
      - alert: InorderRelayFailing
        expr: max by (side) (inorder_relay_failing) == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Relay requests to the {{ $labels.side }} are failing. Check the relay's /health/ready."
          scope: "Not on a node without a relay. There, InorderUpstreamFailing takes its place."
          runbook: docs/operate/alerts.md#inorderrelayfailing
      - alert: InorderRestored
        expr: inorder_restored == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The producer was restored to an older state and rejects new events. Run ./inorder resume."
          runbook: docs/operate/alerts.md#inorderrestored
      - alert: InorderTimeoutsOverdue
        expr: max by (service) (inorder_timeouts_overdue_seconds) > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A flow's timeout was due {{ $value | humanizeDuration }} ago and has not fired."
          runbook: docs/operate/alerts.md#inordertimeoutsoverdue
      - alert: InorderEventsNotSent
        # What a refused event holds back has an alert of its own, unless more and more waits.
        # Without a relay these gauges are the slowest reader's, which has its own alerts too.
        expr: >-
          inorder_outbox_oldest_seconds > 60
          and on (instance) (
            sum by (instance) (inorder_flows_quarantined) == 0
            or deriv(inorder_outbox_backlog[5m]) > 1
            or min_over_time(inorder_outbox_backlog[10m]) > 20 + min_over_time(inorder_outbox_backlog[10m] offset 10m)
          )
          unless on (instance) (inorder_reader_lag unless on (instance) inorder_relay_silent_seconds)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            The oldest unaccepted event has waited {{ $value | humanizeDuration }}. Check that the
            relay is running and the consumer is keeping up.
          scope: "Not on a node without a relay. There, InorderReaderBehind takes its place."
          runbook: docs/operate/alerts.md#inordereventsnotsent
      - alert: InorderFlowsDiverged
        expr: inorder_flows_diverged > 0
        labels: {severity: critical}
        annotations:
          summary: >-
            Flows whose applied events differ from the committed ones: {{ $value }}.
            Run ./inorder check to list them.
          runbook: docs/operate/alerts.md#inorderflowsdiverged
      - alert: InorderFlowsQuarantined
        expr: sum by (reason) (inorder_flows_quarantined) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            Flows quarantined because the consumer rejected an event: {{ $value }}
            ({{ $labels.reason }}). Compare the outbox and the inbox, fix the cause, then retry.
          scope: "Not on a node without a relay. There, InorderFlowsParked takes its place."
          runbook: docs/operate/alerts.md#inorderflowsquarantined
      - alert: InorderEventsLost
        expr: increase(inorder_events_lost_total[15m]) > 0
        labels: {severity: critical}
        annotations:
          summary: >-
            The consumer lost accepted events. They are resent automatically. Check which database
            the consumer is using.
          runbook: docs/operate/alerts.md#inordereventslost
      - alert: InorderConsumerDisplaced
        expr: max by (service) (inorder_consumer_displaced) == 1
        labels: {severity: critical}
        annotations:
          summary: "Another consumer has taken over. If that is a mistake, stop its relay and start the first one's within 30 minutes."
          scope: "Not on a node without a relay. There, InorderReaderDisplaced takes its place."
          runbook: docs/operate/alerts.md#inorderconsumerdisplaced
      - alert: InorderFlowsTruncated
        expr: max by (service) (inorder_flows_truncated) > 0
        labels: {severity: critical}
        annotations:
          summary: "Flows whose last event is missing from the outbox: {{ $value }}. The producer's log names them."
          runbook: docs/operate/alerts.md#inorderflowstruncated
      - alert: InorderDatabaseUnread
        expr: max by (service) (inorder_databases_unread) > 0
        # A target that fails its first check gets another.
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The application uses a database that its embedded node does not read."
          scope: "Only on an embedded node."
          runbook: docs/operate/alerts.md#inorderdatabaseunread

  # Replicas report the same gauges, so these rules take the maximum.
  - name: inorder-network
    rules:
      - alert: InorderReaderSilent
        expr: max by (service, reader) (inorder_reader_silent_seconds) > 60
        # After a long outage of the producer, its readers need a moment to reconnect.
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: >-
            Reader {{ $labels.reader }} has not fetched for {{ $value | humanizeDuration }}. Start it,
            or delete it if it is gone permanently.
          runbook: docs/operate/alerts.md#inorderreadersilent
      - alert: InorderReaderBehind
        # A new reader's oldest unread event is as old as the history, but gets younger quickly.
        expr: >-
          max by (service, reader) (
            inorder_reader_oldest_seconds > 60
            unless deriv(inorder_reader_oldest_seconds[2m]) < -1
            unless inorder_reader_silent_seconds > 60
          )
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: >-
            The oldest event that reader {{ $labels.reader }} has not read has waited
            {{ $value | humanizeDuration }}. Check that its database is keeping up.
          runbook: docs/operate/alerts.md#inorderreaderbehind
      - alert: InorderReaderFlowsStalled
        expr: max by (service, reader) (inorder_reader_stalled_flows) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            Flows stalled at reader {{ $labels.reader }}: {{ $value }}. Read the causes in the console
            or in GET /readers/{{ $labels.reader }}.
          runbook: docs/operate/alerts.md#inorderreaderflowsstalled
      - alert: InorderReaderCopied
        expr: max by (service, reader, copy) (inorder_reader_copy) == 1
        labels: {severity: critical}
        annotations:
          summary: "Reader {{ $labels.reader }} and its copy {{ $labels.copy }} have both fetched. Stop the wrong one."
          scope: "Not for a node's reader of its own events, which is copied together with its producer."
          runbook: docs/operate/alerts.md#inorderreadercopied
      - alert: InorderReaderDisplaced
        expr: max by (service, reader) (inorder_reader_displaced) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Another database has taken over reader {{ $labels.reader }}. If the earlier one still exists, start it before the producer forgets it."
          scope: "Not for a node's reader of its own events, which is copied together with its producer."
          runbook: docs/operate/alerts.md#inorderreaderdisplaced
      - alert: InorderReaderNarrowed
        expr: max by (service, reader) (inorder_reader_narrowed) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The token of reader {{ $labels.reader }} has lost types. Widen it, or list the reader's types."
          runbook: docs/operate/alerts.md#inorderreadernarrowed
      - alert: InorderUpstreamFailing
        expr: max by (service, source) (inorder_upstream_failing) == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Upstream {{ $labels.source }} cannot be read. Read the cause in the console or in GET /upstreams."
          runbook: docs/operate/alerts.md#inorderupstreamfailing
      - alert: InorderFlowsParked
        expr: max by (service, source) (inorder_flows_parked) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: >-
            Parked flows of upstream {{ $labels.source }}: {{ $value }}. Read the reasons in the console
            or in GET /parked?source={{ $labels.source }}.
          runbook: docs/operate/alerts.md#inorderflowsparked

  - name: inorder-applying
    rules:
      - alert: InorderGap
        expr: inorder_gap_oldest_seconds > 120
        labels: {severity: warning}
        annotations:
          summary: >-
            A flow has been missing an event for {{ $value | humanizeDuration }}. Run
            ./inorder explain on the flow to find the cause.
          runbook: docs/operate/alerts.md#inordergap
      - alert: InorderFlowsBlocked
        expr: sum by (service, reason) (inorder_flows_blocked) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            Flows blocked by an event that cannot be applied: {{ $value }}
            ({{ $labels.reason }}). Run ./inorder explain on one of them for the remedy.
          runbook: docs/operate/alerts.md#inorderflowsblocked
      - alert: InorderEventsNotApplied
        # What waits behind a gap or a block has an alert of its own, unless more and more waits.
        expr: >-
          inorder_inbox_oldest_seconds > 60
          and on (instance) (
            inorder_flows_gap + on (instance) sum by (instance) (inorder_flows_blocked) == 0
            or deriv(inorder_inbox_backlog[5m]) > 1
            or min_over_time(inorder_inbox_backlog[10m]) > 20 + min_over_time(inorder_inbox_backlog[10m] offset 10m)
          )
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            The oldest unapplied event has waited {{ $value | humanizeDuration }}, and no gap or block
            explains it. Check for an erasure that waits for a subscription, for CONSUMER_APPLY=manual
            and for errors in the consumer's log.
          runbook: docs/operate/alerts.md#inordereventsnotapplied
      - alert: InorderInboxRolledBack
        expr: max by (service) (inorder_inbox_rollbacks) > 0
        labels: {severity: warning}
        annotations:
          summary: "The inbox has gone back to an earlier state. Check its subscriptions, and your data for repeated events."
          runbook: docs/operate/alerts.md#inorderinboxrolledback
      - alert: InorderDuplicateDoubtful
        expr: max by (service) (inorder_flows_doubtful) > 0
        labels: {severity: critical}
        annotations:
          summary: "An event that was dropped as a duplicate may have been a new one. Check that your handlers have had it."
          runbook: docs/operate/alerts.md#inorderduplicatedoubtful

  # Every consumer instance reports the same gauges, so these rules take the maximum, never the sum.
  # A pause or an outage explains the other symptoms, and silences their alerts. That is decided per
  # instance, because two services may each have a subscription of the same name.
  - name: inorder-subscriptions
    rules:
      - alert: InorderSubscriptionDown
        expr: >-
          max by (service, subscription) (inorder_subscription_down == 1 unless inorder_subscription_paused == 1)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The endpoint of subscription {{ $labels.subscription }} is down. Check the receiver or Kafka."
          runbook: docs/operate/alerts.md#inordersubscriptiondown
      - alert: InorderSubscriptionFailing
        # On a busy subscription, some flow may always be in its first retries.
        expr: >-
          max by (service, subscription) (
            inorder_subscription_failing_flows > 0
            and inorder_subscription_attempts >= 5
            unless (inorder_subscription_paused == 1 or inorder_subscription_down == 1)
          )
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: >-
            Failing flows of subscription {{ $labels.subscription }}: {{ $value }}. Fix the handler,
            or skip the events.
          runbook: docs/operate/alerts.md#inordersubscriptionfailing
      - alert: InorderSubscriptionBehind
        # Events behind a failing one have the alert above, unless the lag keeps growing.
        expr: >-
          max by (service, subscription) (
            inorder_subscription_oldest_seconds > 300
            and (
              inorder_subscription_attempts < 5
              or min_over_time(inorder_subscription_lag[10m]) > 20 + min_over_time(inorder_subscription_lag[10m] offset 10m)
            )
            unless (inorder_subscription_paused == 1 or inorder_subscription_down == 1)
          )
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            The oldest unhandled event of subscription {{ $labels.subscription }} has waited
            {{ $value | humanizeDuration }}. Check that its handlers are running and keeping up.
          runbook: docs/operate/alerts.md#inordersubscriptionbehind
      - alert: InorderTopicChanged
        expr: max by (service, subscription) (inorder_subscription_changed_topics > 0)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: >-
            Changed Kafka topics of subscription {{ $labels.subscription }}: {{ $value }}. Their events
            are held until you decide.
          runbook: docs/operate/alerts.md#inordertopicchanged
      - alert: InorderSubscriptionPaused
        expr: max by (service, subscription) (inorder_subscription_paused) == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: >-
            Subscription {{ $labels.subscription }} has been paused for 30 minutes. Read the reason,
            then resume or delete it.
          runbook: docs/operate/alerts.md#inordersubscriptionpaused
      - alert: InorderEventsMissed
        expr: max by (service, subscription) (inorder_events_missed) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: >-
            Events missed by subscription {{ $labels.subscription }}: up to {{ $value | humanize }}.
            Replay or acknowledge them.
          runbook: docs/operate/alerts.md#inordereventsmissed

  - name: inorder-storage
    rules:
      - alert: InorderSourceUnusable
        expr: max by (service) (max_over_time(inorder_sources_unusable[1m])) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Sources whose database fails: {{ $value }}. Read the cause in GET /sources."
          runbook: docs/operate/alerts.md#inordersourceunusable
      - alert: InorderGaugesUnreadable
        # Only NaN differs from itself. No other rule fires on it.
        expr: >-
          count by (service, job) (
            inorder_outbox_backlog != inorder_outbox_backlog
            or inorder_inbox_backlog != inorder_inbox_backlog
            or inorder_subscription_lag != inorder_subscription_lag
            or inorder_reader_lag != inorder_reader_lag
            or inorder_flows_parked != inorder_flows_parked
          )
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} cannot read its database, so its other alerts cannot fire. Check its log."
          runbook: docs/operate/alerts.md#inordergaugesunreadable
      - alert: InorderBacklogFull
        expr: inorder_outbox_backlog >= inorder_outbox_backlog_limit
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ $value }} events are waiting to be accepted. HTTP advances are rejected, but SQL appends
            keep filling the disk.
          scope: "Not on a node without a relay. There, the backlog has no limit, so watch InorderReaderBehind."
          runbook: docs/operate/alerts.md#inorderbacklogfull
      - alert: InorderCallersRefused
        expr: >-
          sum by (service, job) (rate(inorder_database_refused_total[1m])) > 0
          or sum by (service, job) (rate(inorder_advances_total{outcome="backlog_full"}[1m])) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ $labels.job }} is over capacity and rejecting requests. Check for a slow disk,
            excessive write load or a full backlog.
          scope: "On PostgreSQL, only for a relay's full backlog. Watch inorder_database_queue and 503 responses for a busy pool."
          runbook: docs/operate/alerts.md#inordercallersrefused
      - alert: InorderDiskNearlyFull
        expr: inorder_database_disk_free_bytes < 1e9
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ $labels.job }} has {{ $value | humanize1024 }}B of disk left. Enlarge the disk or remove
            other files before writes fail. Retention stops the growth.
          scope: "SQLite only. On PostgreSQL, monitor the free space of the server's disk."
          runbook: docs/operate/alerts.md#inorderdisknearlyfull
      - alert: InorderDiskFillsUp
        expr: predict_linear(inorder_database_disk_free_bytes[1h], 24 * 3600) < 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: >-
            The disk of {{ $labels.job }} will be full within a day at this rate. Set a retention, or add
            capacity. ./inorder retention 30d shows what that period would free, and what holds it back.
          scope: "SQLite only. On PostgreSQL, monitor the free space of the server's disk."
          runbook: docs/operate/alerts.md#inorderdiskfillsup
      - alert: InorderCommitsSlow
        expr: >-
          rate(inorder_database_commit_seconds_sum[5m])
          / rate(inorder_database_commit_seconds_count[5m]) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            Mean commit latency of {{ $labels.job }} is {{ $value | humanizeDuration }}. Check what
            else uses its disk.
          runbook: docs/operate/alerts.md#inordercommitsslow
      - alert: InorderLogGrows
        expr: inorder_database_wal_bytes > 256e6 and deriv(inorder_database_wal_bytes[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: >-
            The write-ahead log of {{ $labels.job }} has grown to {{ $value | humanize1024 }}B. End
            the long-running read that prevents checkpoints.
          scope: "SQLite only. On PostgreSQL, monitor the size of pg_wal, the replication slots and the archiver."
          runbook: docs/operate/alerts.md#inorderloggrows

  # Replicas report the same gauges, so these rules take the maximum.
  - name: inorder-retention
    rules:
      - alert: InorderRetentionHeld
        expr: max by (service, job) (inorder_retention_held_seconds) > 24 * 3600
        # The gauge is as of the last round of deletion, and one starts at least every 10 minutes.
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.job }} keeps events {{ $value | humanizeDuration }} longer than its retention.
            Run ./inorder retention to see what holds them back.
          runbook: docs/operate/alerts.md#inorderretentionheld
      - alert: InorderErasureUnfinished
        expr: max by (service, job) (inorder_erasure_oldest_seconds) > 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            An erasure at {{ $labels.job }} has been unfinished for {{ $value | humanizeDuration }}, so
            its payloads are still stored. Run ./inorder explain on the flow to see what holds it.
          runbook: docs/operate/alerts.md#inordererasureunfinished
      - alert: InorderDeletionFailing
        expr: max by (service, job) (inorder_deletion_failing) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} fails to delete events, so retention and erasure have stopped. Check its log."
          runbook: docs/operate/alerts.md#inorderdeletionfailing
