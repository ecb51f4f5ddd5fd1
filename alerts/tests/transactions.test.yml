# The alert on the checker of transactions.
rule_files: [../gameday.rules.yml]
evaluation_interval: 1s

tests:
  - name: IsolationViolated, nine anomalies, known at 31 s
    interval: 1s
    input_series:
      - { series: 'gameday_checker_pending{job="gameday", instance="g", checker="transactions"}', values: "1x30 stale" }
      - { series: 'gameday_isolation_anomalies{job="gameday", instance="g"}', values: "_x31 9x20" }
    alert_rule_test:
      - { alertname: IsolationViolated, eval_time: 30s, exp_alerts: [] }
      - alertname: IsolationViolated
        eval_time: 31s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday, job: gameday, instance: g }
            exp_annotations:
              summary: Transactions violated the claimed isolation level.
              description: "Anomalies that the claimed isolation level forbids: 9. For the smallest example of each type, see the report or checkers.transactions.anomalies in run.json."
              measures: forbidden anomalies
              runbook_url: docs/runbooks/IsolationViolated.md
              dashboard_url: d/gameday-overview
              drill: transactions/drills/interleaved
              stays: the load is over, and the history cannot change

  - name: IsolationViolated, no anomaly
    interval: 1s
    input_series:
      - { series: 'gameday_checker_pending{job="gameday", instance="g", checker="transactions"}', values: "1x30 stale" }
      - { series: 'gameday_isolation_anomalies{job="gameday", instance="g"}', values: "_x31 0x20" }
    alert_rule_test:
      - { alertname: IsolationViolated, eval_time: 30s, exp_alerts: [] }
      - { alertname: IsolationViolated, eval_time: 40s, exp_alerts: [] }
