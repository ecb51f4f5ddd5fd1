# Each alert: silent while healthy, silent right before its `for` has passed, firing right after, silent once resolved.
rule_files: [../kv_slo.rules.yml]
evaluation_interval: 10m

tests:
  - name: ErrorBudgetBurn1d, from 24 h to 44 h 0.4 % of the operations fail
    interval: 10m
    input_series:
      - {
          series: 'k6_operations_total{run_id="r", segment="0", operation="write", outcome="ok"}',
          values: "0+10000x144 1449960+9960x119 2645200+10000x19",
        }
      - {
          series: 'k6_operations_total{run_id="r", segment="0", operation="write", outcome="failed"}',
          values: "0x144 40+40x119 4800x19",
        }
    alert_rule_test:
      - { alertname: ErrorBudgetBurn1d, eval_time: 24h, exp_alerts: [] }
      - { alertname: ErrorBudgetBurn1d, eval_time: 42h50m, exp_alerts: [] }
      - alertname: ErrorBudgetBurn1d
        eval_time: 43h
        exp_alerts:
          - exp_labels: { severity: warning, route: ticket, system: kv, slo: kv-client }
            exp_annotations:
              summary: kv-client is burning its error budget 3 times too fast.
              description: 0.3167% of the requests failed in the last 1d, and the error rate of the last 2h is still too high. At this rate, 1d uses at least 10 % of the 30-day budget. Check when it began and what changed then.
              runbook_url: docs/runbooks/ErrorBudgetBurn1d.md
              depends_on_speed: progress
              dashboard_url: d/gameday-cluster
              drill: kv/drills/no-majority
      - { alertname: ErrorBudgetBurn1d, eval_time: 45h, exp_alerts: [] }

  - name: ErrorBudgetBurn3d, from 72 h to 124 h 0.15 % of the operations fail
    interval: 10m
    input_series:
      - {
          series: 'k6_operations_total{run_id="r", segment="0", operation="write", outcome="ok"}',
          values: "0+10000x432 4329985+9985x311 7445320+10000x39",
        }
      - {
          series: 'k6_operations_total{run_id="r", segment="0", operation="write", outcome="failed"}',
          values: "0x432 15+15x311 4680x39",
        }
    alert_rule_test:
      - { alertname: ErrorBudgetBurn3d, eval_time: 72h, exp_alerts: [] }
      - { alertname: ErrorBudgetBurn3d, eval_time: 122h50m, exp_alerts: [] }
      - alertname: ErrorBudgetBurn3d
        eval_time: 123h
        exp_alerts:
          - exp_labels: { severity: warning, route: ticket, system: kv, slo: kv-client }
            exp_annotations:
              summary: kv-client is burning its error budget too fast.
              description: 0.1063% of the requests failed in the last 3d, and the error rate of the last 6h is still too high. At this rate, 3d uses at least 10 % of the 30-day budget. Check when it began and what changed then.
              runbook_url: docs/runbooks/ErrorBudgetBurn3d.md
              depends_on_speed: progress
              dashboard_url: d/gameday-cluster
              drill: kv/drills/no-majority
      - { alertname: ErrorBudgetBurn3d, eval_time: 127h, exp_alerts: [] }
