# The alerts on replicas that do not converge, and on a manifest's own checkers. Their results exist only after the load.
rule_files: [../gameday.rules.yml]
evaluation_interval: 1s

tests:
  - name: NotConverged, two replicas are stuck, known at 31 s
    interval: 1s
    input_series:
      - { series: 'gameday_checker_pending{job="gameday", instance="g", checker="convergence"}', values: "1x30 stale" }
      - { series: 'gameday_replicas_not_converged{job="gameday", instance="g"}', values: "_x31 2x20" }
    alert_rule_test:
      - { alertname: NotConverged, eval_time: 30s, exp_alerts: [] }
      - alertname: NotConverged
        eval_time: 31s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday, job: gameday, instance: g }
            exp_annotations:
              summary: A replica did not converge.
              description: "Replicas that are up but have stopped catching up after the load: 2. For the differences, see checkers.convergence in run.json."
              measures: replicas that do not converge
              runbook_url: docs/runbooks/NotConverged.md
              dashboard_url: d/gameday-overview
              drill: graph/drills/stuck
              stays: the load is over, and the replicas are not checked again

  - name: NotConverged, nothing is wrong, or the checker has no result
    interval: 1s
    input_series:
      - series: 'gameday_checker_pending{job="gameday", instance="g", checker="convergence"}'
        values: "1x30 stale _x10 0x20"
      - { series: 'gameday_replicas_not_converged{job="gameday", instance="g"}', values: "_x31 0x9 stale" }
    alert_rule_test:
      - { alertname: NotConverged, eval_time: 35s, exp_alerts: [] }
      - { alertname: NotConverged, eval_time: 50s, exp_alerts: [] }

  - name: OwnCheckerFailed, two findings, known at 31 s
    interval: 1s
    input_series:
      - { series: 'gameday_checker_pending{job="gameday", instance="g", checker="own"}', values: "1x30 stale" }
      - { series: 'gameday_own_checker_findings{job="gameday", instance="g"}', values: "_x31 2x20" }
    alert_rule_test:
      - { alertname: OwnCheckerFailed, eval_time: 30s, exp_alerts: [] }
      - alertname: OwnCheckerFailed
        eval_time: 31s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday, job: gameday, instance: g }
            exp_annotations:
              summary: One of the manifest's own checkers failed.
              description: "Problems found by the manifest's ownCheckers: 2. For their messages, see checkers.own.checks in run.json."
              measures: findings
              runbook_url: docs/runbooks/OwnCheckerFailed.md
              dashboard_url: d/gameday-overview
              drill: transactions/drills/lost-append
              stays: the load is over, and the history cannot change

  - name: OwnCheckerFailed, nothing is wrong, or the checker has no result
    interval: 1s
    input_series:
      - series: 'gameday_checker_pending{job="gameday", instance="g", checker="own"}'
        values: "1x30 stale _x10 0x20"
      - { series: 'gameday_own_checker_findings{job="gameday", instance="g"}', values: "_x31 0x9 stale" }
    alert_rule_test:
      - { alertname: OwnCheckerFailed, eval_time: 35s, exp_alerts: [] }
      - { alertname: OwnCheckerFailed, eval_time: 50s, exp_alerts: [] }
