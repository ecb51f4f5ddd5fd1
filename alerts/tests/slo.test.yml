# Each alert: silent while healthy, silent right before its `for` has passed, firing right after, silent once resolved.
rule_files: [../slo.rules.yml]
evaluation_interval: 1s

tests:
  - name: ErrorBudgetSpent, of 12,000 planned operations 12 may fail
    interval: 1s
    input_series:
      - { series: "gameday_objective_availability_ratio", values: "0.999x80" }
      - { series: 'k6_planned_operations{run_id="r", segment="0"}', values: "12000x60 stale" }
      - {
          series: 'k6_operations_total{run_id="r", segment="0", operation="read", outcome="ok"}',
          values: "0+100x60 stale",
        }
      - {
          series: 'k6_operations_total{run_id="r", segment="0", operation="read", outcome="failed"}',
          values: "0x20 6x40 stale",
        }
      - {
          series: 'k6_operations_total{run_id="r", segment="0", operation="write", outcome="failed"}',
          values: "0x20 6x19 7x20 stale",
        }
    alert_rule_test:
      - { alertname: ErrorBudgetSpent, eval_time: 10s, exp_alerts: [] }
      # No `for`. Twelve failures are the whole budget, thirteen are more.
      - { alertname: ErrorBudgetSpent, eval_time: 40s, exp_alerts: [] }
      - alertname: ErrorBudgetSpent
        eval_time: 41s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday, run_id: r, segment: "0" }
            exp_annotations:
              summary: More operations have failed than the availability objective allows for the whole run.
              description: 13 operations failed or missed their deadline, retries included, so the run can no longer meet its objective. Check when they failed and which fault was active.
              measures: failed operations
              runbook_url: docs/runbooks/ErrorBudgetSpent.md
              depends_on_speed: progress
              dashboard_url: d/gameday-overview
              drill: kv/drills/no-majority
              stays: failed operations stay failed; the count is kept for the rest of the run
      - { alertname: ErrorBudgetSpent, eval_time: 65s, exp_alerts: [] }

  - name: ErrorBudgetSpent, exactly the budget of 90 % of 1,000; 999 planned operations have no budget to conclude from
    interval: 1s
    input_series:
      - { series: "gameday_objective_availability_ratio", values: "0.9x20" }
      - { series: 'k6_planned_operations{run_id="r", segment="0"}', values: "1000x20" }
      - { series: 'k6_planned_operations{run_id="r", segment="1"}', values: "999x20" }
      - { series: 'k6_operations_total{run_id="r", segment="0", operation="read", outcome="failed"}', values: "100x20" }
      - { series: 'k6_operations_total{run_id="r", segment="1", operation="read", outcome="failed"}', values: "999x20" }
    promql_expr_test:
      - { expr: 'ALERTS{alertname="ErrorBudgetSpent"}', eval_time: 10s, exp_samples: [] }
      - expr: run_segment:error_budget:operations
        eval_time: 10s
        exp_samples: [{ labels: 'run_segment:error_budget:operations{run_id="r", segment="0"}', value: 100 }]

  - name: ErrorBudgetSpent, by what fails in the last second, after which k6 ends its series
    interval: 1s
    input_series:
      - { series: "gameday_objective_availability_ratio", values: "0.99x20" }
      - { series: 'k6_planned_operations{run_id="r", segment="0"}', values: "1000x10 stale" }
      - {
          series: 'k6_operations_total{run_id="r", segment="0", operation="write", outcome="failed"}',
          values: "0x9 42 stale",
        }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="ErrorBudgetSpent"})', eval_time: 9s, exp_samples: [] }
      - {
          expr: 'count(ALERTS{alertname="ErrorBudgetSpent"})',
          eval_time: 11s,
          exp_samples: [{ labels: "{}", value: 1 }],
        }
      - { expr: 'count(ALERTS{alertname="ErrorBudgetSpent"})', eval_time: 15s, exp_samples: [] }
