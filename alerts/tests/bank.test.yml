# The alert on the checker of banks.
rule_files: [../gameday.rules.yml]
evaluation_interval: 1s

tests:
  - name: BalancesWrong, nine wrong reads, known at 31 s
    interval: 1s
    input_series:
      - { series: 'gameday_checker_pending{job="gameday", instance="g", checker="bank"}', values: "1x30 stale" }
      - { series: 'gameday_bank_violations{job="gameday", instance="g"}', values: "_x31 9x20" }
    alert_rule_test:
      - { alertname: BalancesWrong, eval_time: 30s, exp_alerts: [] }
      - alertname: BalancesWrong
        eval_time: 31s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday, job: gameday, instance: g }
            exp_annotations:
              summary: Transfers between accounts showed or left wrong balances.
              description: "Wrong reads and final balances: 9. For examples, see the report or checkers.bank in run.json."
              measures: wrong reads and balances
              runbook_url: docs/runbooks/BalancesWrong.md
              dashboard_url: d/gameday-overview
              drill: bank/drills/half-seen
              stays: the load is over, and the history cannot change

  - name: BalancesWrong, no wrong read
    interval: 1s
    input_series:
      - { series: 'gameday_checker_pending{job="gameday", instance="g", checker="bank"}', values: "1x30 stale" }
      - { series: 'gameday_bank_violations{job="gameday", instance="g"}', values: "_x31 0x20" }
    alert_rule_test:
      - { alertname: BalancesWrong, eval_time: 30s, exp_alerts: [] }
      - { alertname: BalancesWrong, eval_time: 40s, exp_alerts: [] }
