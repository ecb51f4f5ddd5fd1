# Each alert: silent while healthy, silent right before its `for` has passed, firing right after, silent once resolved.
rule_files: [../kv_slo.rules.yml]
evaluation_interval: 1m

tests:
  - name: ErrorBudgetBurn1h, from 1 h to 2 h 10 min one operation in fifty fails
    interval: 1m
    input_series:
      - {
          series: 'k6_operations_total{run_id="r", segment="0", operation="write", outcome="ok"}',
          values: "0+1000x60 60980+980x68 128620+1000x60",
        }
      - {
          series: 'k6_operations_total{run_id="r", segment="0", operation="write", outcome="failed"}',
          values: "0x60 20+20x68 1380x60",
        }
    alert_rule_test:
      - { alertname: ErrorBudgetBurn1h, eval_time: 60m, exp_alerts: [] }
      - { alertname: ErrorBudgetBurn1h, eval_time: 105m, exp_alerts: [] }
      - alertname: ErrorBudgetBurn1h
        eval_time: 106m
        exp_alerts:
          - exp_labels: { severity: critical, route: page, system: kv, slo: kv-client }
            exp_annotations:
              summary: kv-client is burning its error budget 14.4 times too fast.
              description: 1.534% of the requests failed in the last 1h, and the error rate of the last 5m is still too high. At this rate, 1h uses at least 2 % of the 30-day budget. Check when it began and what changed then.
              runbook_url: docs/runbooks/ErrorBudgetBurn1h.md
              depends_on_speed: progress
              dashboard_url: d/gameday-cluster
              drill: kv/drills/no-majority
      - { alertname: ErrorBudgetBurn1h, eval_time: 140m, exp_alerts: [] }

  - name: ErrorBudgetBurn6h, from 1 h to 4 h one request in a hundred is answered 503 (a status that had no series before)
    interval: 1m
    input_series:
      - {
          series: 'http_requests_total{job="kv", node="0", method="POST", route="/api/kv", status="201"}',
          values: "0+1000x60 60990+990x178 238210+1000x60",
        }
      - {
          series: 'http_requests_total{job="kv", node="0", method="POST", route="/api/kv", status="503"}',
          values: "_x60 0+10x179 1790x60",
        }
      - {
          series: 'http_requests_total{job="kv", node="0", method="GET", route="/ready", status="503"}',
          values: "0+1000x300",
        }
    alert_rule_test:
      - { alertname: ErrorBudgetBurn6h, eval_time: 60m, exp_alerts: [] }
      - { alertname: ErrorBudgetBurn6h, eval_time: 165m, exp_alerts: [] }
      - alertname: ErrorBudgetBurn6h
        eval_time: 166m
        exp_alerts:
          - exp_labels: { severity: critical, route: page, system: kv, slo: kv-server }
            exp_annotations:
              summary: kv-server is burning its error budget 6 times too fast.
              description: 0.6386% of the requests failed in the last 6h, and the error rate of the last 30m is still too high. At this rate, 6h uses at least 5 % of the 30-day budget. Check when it began and what changed then.
              runbook_url: docs/runbooks/ErrorBudgetBurn6h.md
              depends_on_speed: progress
              dashboard_url: d/gameday-cluster
              drill: kv/drills/no-majority
      - { alertname: ErrorBudgetBurn6h, eval_time: 270m, exp_alerts: [] }
