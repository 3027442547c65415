# promtool test rules alerts.test.yml: each alert fires when it should, alone, and not before.
rule_files: [alerts.yml]
evaluation_interval: 15s

tests:
  - name: a quiet day with a short hiccup of everything
    interval: 15s
    input_series:
      - {series: 'up{job="producer-service"}', values: '1x20 0x2 1x100'}
      - {series: 'process_start_time_seconds{job="producer-service"}', values: '100x20 5000x100'}
      - {series: 'inorder_relay_silent_seconds', values: '0x20 35 50 0x100'}
      - {series: 'inorder_relay_failing{side="consumer"}', values: '0x20 1x6 0x100'}
      - {series: 'inorder_outbox_oldest_seconds', values: '0x20 50 65 80 0x100'}
      - {series: 'inorder_flows_quarantined{reason="id_conflict"}', values: '0x120'}
      - {series: 'inorder_events_lost_total', values: '3x120'}
      - {series: 'inorder_gap_oldest_seconds', values: '0x20 60 75 90 0x100'}
      - {series: 'inorder_flows_gap', values: '0x20 1x3 0x100'}
      - {series: 'inorder_flows_blocked{reason="unsupported_schema"}', values: '0x20 1x2 0x100'}
      - {series: 'inorder_inbox_oldest_seconds', values: '0x20 50 65 80 0x100'}
      - {series: 'inorder_database_refused_total', values: '0x20 400x100'}
      - {series: 'inorder_advances_total{outcome="backlog_full"}', values: '7x120'}
      - {series: 'inorder_database_disk_free_bytes', values: '50e9-100000x120'}
      - {series: 'inorder_database_commit_seconds_sum', values: '0+0.1x120'}
      - {series: 'inorder_database_commit_seconds_count', values: '0+100x120'}
      - {series: 'inorder_database_wal_bytes', values: '20e6x20 300e6x100'}
    promql_expr_test:
      - {expr: 'max_over_time(ALERTS{alertstate="firing"}[30m])', eval_time: 30m, exp_samples: []}

  - name: a program is down; one that is not ours is no concern of ours
    interval: 15s
    input_series:
      - {series: 'up{job="consumer-service"}', values: '1x3 0x40'}
      - {series: 'up{job="something-else"}', values: '0x44'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="InorderDown"}', value: 1}

  - name: an application with an embedded node is down, under a job name of its own
    interval: 15s
    input_series:
      - {series: 'up{job="shop", instance="a"}', values: '1x3 0x400'}
      - {series: 'inorder_readers{job="shop", instance="a", component="producer"}', values: '1x3 stale'}
      - {series: 'up{job="shop", instance="without-a-node"}', values: '0x404'}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 1h
        exp_samples:
          - {labels: '{alertname="InorderDown", instance="a"}', value: 1}

  - name: a program is started again and again, then stays
    interval: 1m
    input_series:
      - {series: 'process_start_time_seconds{job="producer-service"}', values: '60x3 300x2 480x2 660x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="InorderRestartsAgainAndAgain"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: []

  - name: all relays are gone
    interval: 15s
    input_series:
      - {series: 'inorder_relay_silent_seconds', values: '0x3 30+15x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m30s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="InorderRelaySilent"}', value: 1}

  - name: the consumer has applied something else
    interval: 15s
    input_series:
      - {series: 'inorder_flows_diverged', values: '0x3 1x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="InorderFlowsDiverged"}', value: 1}

  - name: a producer was restored, and somebody has it go on
    interval: 15s
    input_series:
      - {series: 'inorder_restored', values: '0x3 1x8 0x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m15s
        exp_samples:
          - {labels: '{alertname="InorderRestored"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []

  - name: a burst of timeouts drains in three minutes, and later one stays overdue at two replicas
    interval: 1m
    input_series:
      - {series: 'inorder_timeouts_overdue_seconds{instance="a"}', values: '0+60x3 0x5 0+60x10 0x5'}
      - {series: 'inorder_timeouts_overdue_seconds{instance="b"}', values: '0+60x3 0x5 0+60x10 0x5'}
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertstate="firing"}[16m])
        eval_time: 16m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 18m
        exp_samples:
          - {labels: '{alertname="InorderTimeoutsOverdue"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 22m
        exp_samples: []

  - name: the relay cannot reach the consumer, and events wait
    interval: 15s
    input_series:
      - {series: 'inorder_relay_failing{side="consumer",instance="a"}', values: '0x3 1x20'}
      - {series: 'inorder_relay_failing{side="producer",instance="a"}', values: '0x24'}
      - {series: 'inorder_outbox_oldest_seconds', values: '0x3 0+15x20'}
      - {series: 'inorder_flows_quarantined{reason="id_conflict"}', values: '0x44'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="InorderRelayFailing"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m15s
        exp_samples:
          - {labels: '{alertname="InorderRelayFailing"}', value: 1}
          - {labels: '{alertname="InorderEventsNotSent"}', value: 1}

  - name: a consumer that does not keep up
    interval: 15s
    input_series:
      - {series: 'inorder_outbox_oldest_seconds', values: '0+5x60'}
      - {series: 'inorder_flows_quarantined{reason="id_conflict"}', values: '0x60'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m30s
        exp_samples:
          - {labels: '{alertname="InorderEventsNotSent"}', value: 1}

  - name: a consumer that does not keep up, beside a flow that is set aside
    interval: 15s
    input_series:
      - {series: 'inorder_outbox_oldest_seconds', values: '0+5x60'}
      - {series: 'inorder_flows_quarantined{reason="id_conflict"}', values: '1x60'}
      - {series: 'inorder_outbox_backlog', values: '10x20 10+150x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="InorderFlowsQuarantined"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="InorderFlowsQuarantined"}', value: 1}
          - {labels: '{alertname="InorderEventsNotSent"}', value: 1}

  - name: one more step is committed in a flow that is set aside, and all else is delivered
    interval: 15s
    input_series:
      - {series: 'inorder_flows_quarantined{reason="id_conflict"}', values: '1x600'}
      - {series: 'inorder_outbox_oldest_seconds', values: '1000+15x600'}
      - {series: 'inorder_outbox_backlog', values: '1x240 2x360'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1h15m
        exp_samples:
          - {labels: '{alertname="InorderFlowsQuarantined"}', value: 1}

  - name: the consumer refuses an event for good
    interval: 15s
    input_series:
      - {series: 'inorder_outbox_oldest_seconds', values: '0x3 0+15x20'}
      - {series: 'inorder_flows_quarantined{reason="id_conflict"}', values: '0x3 1x20'}
      - {series: 'inorder_flows_quarantined{reason="invalid_event"}', values: '0x24'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="InorderFlowsQuarantined"}', value: 1}

  - name: the consumer was restored and lacks what it had
    interval: 15s
    input_series:
      - {series: 'inorder_events_lost_total', values: '0x3 40x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="InorderEventsLost"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: a step is missing, and what waits behind it is no second alert
    interval: 15s
    input_series:
      - {series: 'inorder_gap_oldest_seconds{instance="c"}', values: '0x3 0+15x40'}
      - {series: 'inorder_inbox_oldest_seconds{instance="c"}', values: '0x3 0+15x40'}
      - {series: 'inorder_flows_gap{instance="c"}', values: '0x3 1x40'}
      - {series: 'inorder_flows_blocked{instance="c",reason="unsupported_schema"}', values: '0x44'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m15s
        exp_samples:
          - {labels: '{alertname="InorderGap"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="InorderGap"}', value: 1}

  - name: flows wait for a schema
    interval: 15s
    input_series:
      - {series: 'inorder_flows_blocked{instance="c",reason="unsupported_schema"}', values: '0x3 17x40'}
      - {series: 'inorder_inbox_oldest_seconds{instance="c"}', values: '0x3 0+15x40'}
      - {series: 'inorder_flows_gap{instance="c"}', values: '0x44'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="InorderFlowsBlocked"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="InorderFlowsBlocked"}', value: 1}

  - name: nothing is missing, and yet nothing is applied
    interval: 15s
    input_series:
      - {series: 'inorder_inbox_oldest_seconds{instance="c"}', values: '0x3 0+15x40'}
      - {series: 'inorder_flows_gap{instance="c"}', values: '0x44'}
      - {series: 'inorder_flows_blocked{instance="c",reason="unsupported_schema"}', values: '0x44'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m15s
        exp_samples:
          - {labels: '{alertname="InorderEventsNotApplied"}', value: 1}

  - name: more is written than the disk can take
    interval: 15s
    input_series:
      - {series: 'inorder_database_refused_total{job="consumer-service"}', values: '0x3 0+50x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m15s
        exp_samples:
          - {labels: '{alertname="InorderCallersRefused"}', value: 1}

  - name: the backlog is full
    interval: 15s
    input_series:
      - {series: 'inorder_advances_total{job="producer-service",outcome="backlog_full"}', values: '0x3 0+50x40'}
      - {series: 'inorder_advances_total{job="producer-service",outcome="committed"}', values: '0+50x44'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m15s
        exp_samples:
          - {labels: '{alertname="InorderCallersRefused"}', value: 1}

  - name: SQL appends have filled the backlog
    interval: 15s
    input_series:
      - {series: 'inorder_outbox_backlog{job="producer-service"}', values: '999x3 1000+50x40'}
      - {series: 'inorder_outbox_backlog_limit{job="producer-service"}', values: '1000x44'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m15s
        exp_samples:
          - {labels: '{alertname="InorderBacklogFull"}', value: 1}

  - name: the disk has no room left
    interval: 15s
    input_series:
      - {series: 'inorder_database_disk_free_bytes', values: '1.2e9x3 0.9e9x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="InorderDiskNearlyFull"}', value: 1}

  - name: the disk fills up by 3 GB an hour
    interval: 1m
    input_series:
      - {series: 'inorder_database_disk_free_bytes', values: '50e9-50e6x120'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 35m
        exp_samples:
          - {labels: '{alertname="InorderDiskFillsUp"}', value: 1}

  - name: each commit takes a fifth of a second
    interval: 15s
    input_series:
      - {series: 'inorder_database_commit_seconds_sum', values: '0+3x60'}
      - {series: 'inorder_database_commit_seconds_count', values: '0+15x60'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m30s
        exp_samples:
          - {labels: '{alertname="InorderCommitsSlow"}', value: 1}

  - name: somebody reads the database without an end
    interval: 15s
    input_series:
      - {series: 'inorder_database_wal_bytes', values: '20e6+20e6x120'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples:
          - {labels: '{alertname="InorderLogGrows"}', value: 1}

  - name: flows stand still for good, and an hour later nothing moves any more while little comes in
    interval: 15s
    input_series:
      - {series: 'inorder_flows_quarantined{instance="p",reason="id_conflict"}', values: '1x600'}
      - {series: 'inorder_outbox_oldest_seconds{instance="p"}', values: '1000+15x600'}
      - {series: 'inorder_outbox_backlog{instance="p"}', values: '1x240 1+7.5x360'}
      - {series: 'inorder_flows_blocked{instance="c",reason="invalid_transition"}', values: '1x600'}
      - {series: 'inorder_flows_gap{instance="c"}', values: '0x600'}
      - {series: 'inorder_inbox_oldest_seconds{instance="c"}', values: '1000+15x600'}
      - {series: 'inorder_inbox_backlog{instance="c"}', values: '1x240 1+7.5x360'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1h
        exp_samples:
          - {labels: '{alertname="InorderFlowsQuarantined"}', value: 1}
          - {labels: '{alertname="InorderFlowsBlocked"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1h30m
        exp_samples:
          - {labels: '{alertname="InorderFlowsQuarantined"}', value: 1}
          - {labels: '{alertname="InorderFlowsBlocked"}', value: 1}
          - {labels: '{alertname="InorderEventsNotSent"}', value: 1}
          - {labels: '{alertname="InorderEventsNotApplied"}', value: 1}

  - name: an endpoint is down, and a change of consumer instance does not delay the one alert
    interval: 15s
    input_series:
      - {series: 'inorder_subscription_down{subscription="mail",instance="a"}', values: '1x4 stale'}
      - {series: 'inorder_subscription_down{subscription="mail",instance="b"}', values: '_x3 1x60'}
      - {series: 'inorder_subscription_down{subscription="mail",instance="c"}', values: '_x3 1x60'}
      - {series: 'inorder_subscription_oldest_seconds{subscription="mail",instance="b"}', values: '0+15x60'}
      - {series: 'inorder_subscription_attempts{subscription="mail",instance="b"}', values: '1x30 9x30'}
      - {series: 'inorder_subscription_failing_flows{subscription="mail",instance="b"}', values: '3x60'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="InorderSubscriptionDown"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="InorderSubscriptionDown"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="InorderSubscriptionDown"}', value: 1}

  - name: one replica finds a changed topic, and an operator accepts it
    interval: 15s
    input_series:
      - {series: 'inorder_subscription_changed_topics{subscription="events",instance="a"}', values: '1x10 0x10'}
      - {series: 'inorder_subscription_changed_topics{subscription="events",instance="b"}', values: '0x21'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="InorderTopicChanged"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []

  - name: flows keep failing, are counted once for two instances, and later the lag grows
    interval: 15s
    input_series:
      - {series: 'inorder_subscription_failing_flows{subscription="mail",instance="a"}', values: '3x240'}
      - {series: 'inorder_subscription_failing_flows{subscription="mail",instance="b"}', values: '3x240'}
      - {series: 'inorder_subscription_attempts{subscription="mail",instance="a"}', values: '1 5+1x239'}
      - {series: 'inorder_subscription_attempts{subscription="mail",instance="b"}', values: '1 5+1x239'}
      - {series: 'inorder_subscription_oldest_seconds{subscription="mail",instance="a"}', values: '0+15x240'}
      - {series: 'inorder_subscription_oldest_seconds{subscription="mail",instance="b"}', values: '0+15x240'}
      - {series: 'inorder_subscription_lag{subscription="mail",instance="a"}', values: '3x120 3+5x119'}
      - {series: 'inorder_subscription_lag{subscription="mail",instance="b"}', values: '3x120 3+5x119'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="InorderSubscriptionFailing"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="InorderSubscriptionFailing"}', value: 1}
          - {labels: '{alertname="InorderSubscriptionBehind"}', value: 1}
    alert_rule_test:
      - alertname: InorderSubscriptionFailing
        eval_time: 2m15s
        exp_alerts:
          - exp_labels: {subscription: mail, severity: warning}
            exp_annotations:
              summary: "Failing flows of subscription mail: 3. Fix the handler, or skip the events."
              runbook: docs/operate/alerts.md#inordersubscriptionfailing

  - name: workers stop after one failure, beside a paused subscription and an instance without readings
    interval: 15s
    input_series:
      - {series: 'inorder_subscription_oldest_seconds{subscription="mail",instance="a"}', values: '0+15x60'}
      - {series: 'inorder_subscription_oldest_seconds{subscription="mail",instance="b"}', values: '0+15x60'}
      - {series: 'inorder_subscription_oldest_seconds{subscription="mail",instance="c"}', values: 'NaN+0x60'}
      - {series: 'inorder_subscription_attempts{subscription="mail",instance="a"}', values: '1x60'}
      - {series: 'inorder_subscription_failing_flows{subscription="mail",instance="a"}', values: '1x60'}
      - {series: 'inorder_subscription_paused{subscription="mail",instance="a"}', values: '0x60'}
      - {series: 'inorder_subscription_paused{subscription="stock",instance="a"}', values: '1x60'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m15s
        exp_samples:
          - {labels: '{alertname="InorderSubscriptionBehind"}', value: 1}

  - name: a subscription stays paused, which silences its other alerts
    interval: 15s
    input_series:
      - {series: 'inorder_subscription_paused{subscription="mail",instance="a"}', values: '1x130'}
      - {series: 'inorder_subscription_paused{subscription="mail",instance="b"}', values: '1x130'}
      - {series: 'inorder_subscription_down{subscription="mail",instance="a"}', values: '1x60 0x70'}
      - {series: 'inorder_subscription_oldest_seconds{subscription="mail",instance="a"}', values: '0+15x130'}
      - {series: 'inorder_subscription_attempts{subscription="mail",instance="a"}', values: '9x130'}
      - {series: 'inorder_subscription_failing_flows{subscription="mail",instance="a"}', values: '3x130'}
      - {series: 'inorder_subscription_lag{subscription="mail",instance="a"}', values: '0+5x130'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 29m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="InorderSubscriptionPaused"}', value: 1}

  - name: a second source fails between successes, and a subscription's gauges cannot be read
    interval: 15s
    input_series:
      - {series: 'inorder_sources_unusable{instance="a"}', values: '1 0 1 1 0 1 1 0 1 1'}
      - {series: 'inorder_inbox_backlog{job="consumer-service"}', values: '0x9'}
      - {series: 'inorder_subscription_lag{job="consumer-service",subscription="mail"}', values: 'NaN+0x9'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="InorderSourceUnusable"}', value: 1}
          - {labels: '{alertname="InorderGaugesUnreadable"}', value: 1}

  - name: a paused subscription has misses until they are acknowledged, as two replicas report
    interval: 1m
    input_series:
      - {series: 'inorder_events_missed{service="stock",subscription="mail",instance="a"}', values: '0x4 3x10 0x5'}
      - {series: 'inorder_events_missed{service="stock",subscription="mail",instance="b"}', values: '0x4 3x10 0x5'}
      - {series: 'inorder_subscription_paused{service="stock",subscription="mail",instance="a"}', values: '1x20'}
      - {series: 'inorder_subscription_paused{service="stock",subscription="mail",instance="b"}', values: '1x20'}
      - {series: 'inorder_events_missed{service="orders",subscription="mail",instance="c"}', values: '0x20'}
    alert_rule_test:
      - {alertname: InorderEventsMissed, eval_time: 5m, exp_alerts: []}
      - alertname: InorderEventsMissed
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, service: stock, subscription: mail}
            exp_annotations:
              summary: "Events missed by subscription mail: up to 3. Replay or acknowledge them."
              runbook: docs/operate/alerts.md#inordereventsmissed
      - {alertname: InorderEventsMissed, eval_time: 16m, exp_alerts: []}

  - name: a consumer reports a rollback and a doubtful duplicate from its first scrape on
    interval: 1m
    input_series:
      - {series: 'inorder_inbox_rollbacks{service="stock",instance="a"}', values: '1x5 0x5'}
      - {series: 'inorder_flows_doubtful{service="stock",instance="a"}', values: '1x5 0x5'}
    alert_rule_test:
      - alertname: InorderInboxRolledBack
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: warning, service: stock}
            exp_annotations:
              summary: "The inbox has gone back to an earlier state. Check its subscriptions, and your data for repeated events."
              runbook: docs/operate/alerts.md#inorderinboxrolledback
      - {alertname: InorderInboxRolledBack, eval_time: 7m, exp_alerts: []}
      - alertname: InorderDuplicateDoubtful
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: critical, service: stock}
            exp_annotations:
              summary: "An event that was dropped as a duplicate may have been a new one. Check that your handlers have had it."
              runbook: docs/operate/alerts.md#inorderduplicatedoubtful
      - {alertname: InorderDuplicateDoubtful, eval_time: 7m, exp_alerts: []}

  - name: a refused consumer takes over until the first returns
    interval: 15s
    input_series:
      - {series: 'inorder_consumer_displaced{service="orders",instance="a:8081"}', values: '0x7 1x15 0x8'}
      - {series: 'inorder_consumer_displaced{service="orders",instance="b:8081"}', values: '0x7 1x15 0x8'}
    alert_rule_test:
      - {alertname: InorderConsumerDisplaced, eval_time: 1m45s, exp_alerts: []}
      - alertname: InorderConsumerDisplaced
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, service: orders}
            exp_annotations:
              summary: "Another consumer has taken over. If that is a mistake, stop its relay and start the first one's within 30 minutes."
              scope: "Not on a node without a relay. There, InorderReaderDisplaced takes its place."
              runbook: docs/operate/alerts.md#inorderconsumerdisplaced
      - {alertname: InorderConsumerDisplaced, eval_time: 6m, exp_alerts: []}

  - name: one replica appends to a database that its node does not read
    interval: 15s
    input_series:
      - {series: 'inorder_databases_unread{service="orders",instance="a:8080"}', values: '0x7 1x15'}
      - {series: 'inorder_databases_unread{service="orders",instance="b:8080"}', values: '0x23'}
    alert_rule_test:
      - {alertname: InorderDatabaseUnread, eval_time: 2m45s, exp_alerts: []}
      - alertname: InorderDatabaseUnread
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, service: orders}
            exp_annotations:
              summary: "The application uses a database that its embedded node does not read."
              scope: "Only on an embedded node."
              runbook: docs/operate/alerts.md#inorderdatabaseunread

  - name: a flow's last row is deleted and put back
    interval: 15s
    input_series:
      - {series: 'inorder_flows_truncated{service="orders",instance="a:8081"}', values: '0x7 1x15 0x8'}
      - {series: 'inorder_flows_truncated{service="orders",instance="b:8081"}', values: '0x7 1x15 0x8'}
    alert_rule_test:
      - {alertname: InorderFlowsTruncated, eval_time: 1m45s, exp_alerts: []}
      - alertname: InorderFlowsTruncated
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, service: orders}
            exp_annotations:
              summary: "Flows whose last event is missing from the outbox: 1. The producer's log names them."
              runbook: docs/operate/alerts.md#inorderflowstruncated
      - {alertname: InorderFlowsTruncated, eval_time: 6m, exp_alerts: []}
