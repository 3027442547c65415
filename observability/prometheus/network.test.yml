# promtool test rules network.test.yml: the alerts on nodes, which have no relay and two ports each.
rule_files: [alerts.yml]
evaluation_interval: 15s

tests:
  - name: a healthy node with a short hiccup of everything
    interval: 15s
    input_series:
      - {series: 'up{service="orders",instance="o:8081",job="producer-service"}', values: '1x120'}
      - {series: 'up{service="orders",instance="o:8082",job="consumer-service"}', values: '1x120'}
      - {series: 'inorder_reader_oldest_seconds{service="orders",instance="o:8081",reader="billing"}', values: '0x20 50 65 80 0x100'}
      - {series: 'inorder_reader_silent_seconds{service="orders",instance="o:8081",reader="billing"}', values: '3x20 50 65 80 3x100'}
      - {series: 'inorder_reader_lag{service="orders",instance="o:8081",reader="billing"}', values: '0x20 9x2 0x100'}
      - {series: 'inorder_outbox_oldest_seconds{service="orders",instance="o:8081"}', values: '0x20 50 65 80 0x100'}
      - {series: 'inorder_flows_quarantined{service="orders",instance="o:8081",reason="id_conflict"}', values: '0x120'}
      - {series: 'inorder_reader_stalled_flows{service="orders",instance="o:8081",reader="billing"}', values: '0x20 1x10 0x90'}
      - {series: 'inorder_upstream_failing{service="orders",instance="o:8082",source="stock"}', values: '0x20 1x6 0x100'}
      - {series: 'inorder_flows_parked{service="orders",instance="o:8082",source="stock"}', values: '0x20 1x4 0x100'}
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertstate="firing"}[30m])
        eval_time: 30m
        exp_samples: []

  - name: a new reader catches up on a day of history
    interval: 15s
    input_series:
      - {series: 'inorder_reader_oldest_seconds{service="orders",instance="o:8081",reader="billing"}', values: '86400-800x107 0x12'}
      - {series: 'inorder_reader_silent_seconds{service="orders",instance="o:8081",reader="billing"}', values: '1x120'}
      - {series: 'inorder_reader_lag{service="orders",instance="o:8081",reader="billing"}', values: '1080000-10000x107 0x12'}
      - {series: 'inorder_outbox_oldest_seconds{service="orders",instance="o:8081"}', values: '86400-800x107 0x12'}
      - {series: 'inorder_flows_quarantined{service="orders",instance="o:8081",reason="id_conflict"}', values: '0x120'}
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertstate="firing"}[30m])
        eval_time: 30m
        exp_samples: []

  - name: a reader stops, which is not reported as a lag or a missing relay
    interval: 15s
    input_series:
      - {series: 'inorder_reader_oldest_seconds{service="orders",instance="o:8081",reader="billing"}', values: '0+15x60'}
      - {series: 'inorder_reader_silent_seconds{service="orders",instance="o:8081",reader="billing"}', values: '0+15x60'}
      - {series: 'inorder_reader_lag{service="orders",instance="o:8081",reader="billing"}', values: '0+5x60'}
      - {series: 'inorder_outbox_oldest_seconds{service="orders",instance="o:8081"}', values: '0+15x60'}
      - {series: 'inorder_flows_quarantined{service="orders",instance="o:8081",reason="id_conflict"}', values: '0x120'}
    promql_expr_test:
      - expr: count by (alertname, service) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples: []
      - expr: count by (alertname, service) (ALERTS{alertstate="firing"})
        eval_time: 2m15s
        exp_samples:
          - {labels: '{alertname="InorderReaderSilent",service="orders"}', value: 1}
      - expr: count by (alertname, service) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="InorderReaderSilent",service="orders"}', value: 1}

  - name: a reader fetches but falls behind
    interval: 15s
    input_series:
      - {series: 'inorder_reader_oldest_seconds{service="orders",instance="o:8081",reader="billing"}', values: '0+5x60'}
      - {series: 'inorder_reader_silent_seconds{service="orders",instance="o:8081",reader="billing"}', values: '1x60'}
      - {series: 'inorder_reader_lag{service="orders",instance="o:8081",reader="billing"}', values: '0+50x60'}
      - {series: 'inorder_outbox_oldest_seconds{service="orders",instance="o:8081"}', values: '0+5x60'}
      - {series: 'inorder_flows_quarantined{service="orders",instance="o:8081",reason="id_conflict"}', values: '0x120'}
    promql_expr_test:
      - expr: count by (alertname, service) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: []
      - expr: count by (alertname, service) (ALERTS{alertstate="firing"})
        eval_time: 5m15s
        exp_samples:
          - {labels: '{alertname="InorderReaderBehind",service="orders"}', value: 1}

  - name: a relay beside a healthy reader falls behind
    interval: 15s
    input_series:
      - {series: 'inorder_reader_lag{service="orders",instance="o:8081",reader="billing"}', values: '0x60'}
      - {series: 'inorder_relay_silent_seconds{service="orders",instance="o:8081"}', values: '0x60'}
      - {series: 'inorder_outbox_oldest_seconds{service="orders",instance="o:8081"}', values: '0+5x60'}
      - {series: 'inorder_flows_quarantined{service="orders",instance="o:8081",reason="id_conflict"}', values: '0x120'}
    promql_expr_test:
      - expr: count by (alertname, service) (ALERTS{alertstate="firing"})
        eval_time: 4m30s
        exp_samples:
          - {labels: '{alertname="InorderEventsNotSent",service="orders"}', value: 1}

  - name: two replicas report the stalled flows of a reader
    interval: 15s
    input_series:
      - {series: 'inorder_reader_stalled_flows{service="orders",instance="o:8081",reader="billing"}', values: '2x40'}
      - {series: 'inorder_reader_stalled_flows{service="orders",instance="o2:8081",reader="billing"}', values: '2x40'}
    promql_expr_test:
      - expr: count by (alertname, service) (ALERTS{alertstate="firing"})
        eval_time: 4m45s
        exp_samples: []
      - expr: count by (alertname, service) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="InorderReaderFlowsStalled",service="orders"}', value: 1}

  - name: one service cannot read an upstream, and another has parked flows of it
    interval: 15s
    input_series:
      - {series: 'inorder_upstream_failing{service="orders",instance="o:8082",source="stock"}', values: '1x20 0x20'}
      - {series: 'inorder_upstream_failing{service="billing",instance="b:8082",source="stock"}', values: '0x40'}
      - {series: 'inorder_flows_parked{service="orders",instance="o:8082",source="stock"}', values: '0x40'}
      - {series: 'inorder_flows_parked{service="billing",instance="b:8082",source="stock"}', values: '3x20 0x20'}
    promql_expr_test:
      - expr: count by (alertname, service) (ALERTS{alertstate="firing"})
        eval_time: 1m45s
        exp_samples: []
      - expr: count by (alertname, service) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="InorderUpstreamFailing",service="orders"}', value: 1}
          - {labels: '{alertname="InorderFlowsParked",service="billing"}', value: 1}
      - expr: count by (alertname, service) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples: []

  - name: a paused subscription does not silence another service's of the same name
    interval: 15s
    input_series:
      - {series: 'inorder_subscription_paused{service="orders",instance="o:8082",subscription="mail"}', values: '1x40'}
      - {series: 'inorder_subscription_paused{service="billing",instance="b:8082",subscription="mail"}', values: '0x40'}
      - {series: 'inorder_subscription_failing_flows{service="billing",instance="b:8082",subscription="mail"}', values: '1x40'}
      - {series: 'inorder_subscription_attempts{service="billing",instance="b:8082",subscription="mail"}', values: '9x40'}
    promql_expr_test:
      - expr: count by (alertname, service) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="InorderSubscriptionFailing",service="billing"}', value: 1}

  - name: a node cannot read its readers' gauges
    interval: 15s
    input_series:
      - {series: 'inorder_reader_lag{service="orders",instance="o:8081",reader="billing"}', values: 'NaN+0x20'}
      - {series: 'inorder_reader_silent_seconds{service="orders",instance="o:8081",reader="billing"}', values: 'NaN+0x20'}
    promql_expr_test:
      - expr: count by (alertname, service) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="InorderGaugesUnreadable",service="orders"}', value: 1}

  - name: a copy takes the name of a reader that is down
    interval: 15s
    input_series:
      - {series: 'inorder_reader_displaced{service="orders",reader="billing",instance="a:8081"}', values: '0x7 1x15 0'}
    alert_rule_test:
      - {alertname: InorderReaderDisplaced, eval_time: 2m45s, exp_alerts: []}
      - alertname: InorderReaderDisplaced
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, service: orders, reader: billing}
            exp_annotations:
              summary: "Another database has taken over reader billing. If the earlier one still exists, start it before the producer forgets it."
              scope: "Not for a node's reader of its own events, which is copied together with its producer."
              runbook: docs/operate/alerts.md#inorderreaderdisplaced
      - {alertname: InorderReaderDisplaced, eval_time: 6m, exp_alerts: []}

  - name: a copy of a reader fetches and is deleted
    interval: 15s
    input_series:
      - {series: 'inorder_reader_copy{service="orders",reader="billing",copy="billing~3fa85f64",instance="a:8081"}', values: '_x8 1x15 stale'}
      - {series: 'inorder_reader_copy{service="orders",reader="billing",copy="billing~3fa85f64",instance="b:8081"}', values: '_x8 1x15 stale'}
    alert_rule_test:
      - {alertname: InorderReaderCopied, eval_time: 1m45s, exp_alerts: []}
      - alertname: InorderReaderCopied
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, service: orders, reader: billing, copy: billing~3fa85f64}
            exp_annotations:
              summary: "Reader billing and its copy billing~3fa85f64 have both fetched. Stop the wrong one."
              scope: "Not for a node's reader of its own events, which is copied together with its producer."
              runbook: docs/operate/alerts.md#inorderreadercopied
      - {alertname: InorderReaderCopied, eval_time: 6m, exp_alerts: []}

  - name: a reader's token is narrowed and widened again
    interval: 15s
    input_series:
      - {series: 'inorder_reader_narrowed{service="orders",reader="billing",instance="a:8081"}', values: '0x7 1x15 0x8'}
      - {series: 'inorder_reader_narrowed{service="orders",reader="billing",instance="b:8081"}', values: '0x7 1x15 0x8'}
    alert_rule_test:
      - {alertname: InorderReaderNarrowed, eval_time: 2m45s, exp_alerts: []}
      - alertname: InorderReaderNarrowed
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, service: orders, reader: billing}
            exp_annotations:
              summary: "The token of reader billing has lost types. Widen it, or list the reader's types."
              runbook: docs/operate/alerts.md#inorderreadernarrowed
      - {alertname: InorderReaderNarrowed, eval_time: 6m, exp_alerts: []}
