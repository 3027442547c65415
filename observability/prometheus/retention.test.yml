# promtool test rules retention.test.yml: the alerts on retention and erasure.
rule_files: [alerts.yml]
evaluation_interval: 1m

tests:
  - name: a hold of some hours, an erasure of half an hour and one failed round
    interval: 1m
    input_series:
      - {series: 'inorder_retention_held_seconds{job="producer-service"}', values: '20000+60x60 0x30'}
      - {series: 'inorder_erasure_oldest_seconds{job="producer-service"}', values: '0+60x30 0x60'}
      - {series: 'inorder_deletion_failing{job="producer-service"}', values: '0x20 1x10 0x60'}
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertstate="firing"}[90m])
        eval_time: 90m
        exp_samples: []

  - name: a reader holds back retention for over a day, as two replicas report
    interval: 1m
    input_series:
      - {series: 'inorder_retention_held_seconds{service="orders",job="producer-service",instance="a"}', values: '172800x30 0x10'}
      - {series: 'inorder_retention_held_seconds{service="orders",job="producer-service",instance="b"}', values: '172200x30 0x10'}
      - {series: 'inorder_retention_held_seconds{service="orders",job="consumer-service",instance="c"}', values: '0x40'}
    alert_rule_test:
      - {alertname: InorderRetentionHeld, eval_time: 14m, exp_alerts: []}
      - alertname: InorderRetentionHeld
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, service: orders, job: producer-service}
            exp_annotations:
              summary: >-
                producer-service keeps events 2d 0h 0m 0s longer than its retention.
                Run ./inorder retention to see what holds them back.
              runbook: docs/operate/alerts.md#inorderretentionheld
      - {alertname: InorderRetentionHeld, eval_time: 32m, exp_alerts: []}

  - name: an erasure waits for over an hour
    interval: 1m
    input_series:
      - {series: 'inorder_erasure_oldest_seconds{job="consumer-service"}', values: '0+60x90'}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples: []
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 66m
        exp_samples:
          - {labels: '{alertname="InorderErasureUnfinished",job="consumer-service"}', value: 1}

  - name: deletion keeps failing
    interval: 1m
    input_series:
      - {series: 'inorder_deletion_failing{job="producer-service"}', values: '1x30'}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples: []
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="InorderDeletionFailing",job="producer-service"}', value: 1}
