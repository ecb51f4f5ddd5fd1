# The rule of `gameday gate`. Runs do not load it. A ratio of 0.1 means that the head needs 10 % more time than the base.
groups:
  - name: regression
    rules:
      - alert: RegressionOver10Percent
        expr: |
          (gameday_regression_change_ratio{round="first"} >= 0.1 and gameday_regression_lower_ratio > 0)
            and ignoring (round)
          (gameday_regression_change_ratio{round="repeat"} >= 0.1 and gameday_regression_lower_ratio > 0)
        labels: { severity: warning, route: ci }
        annotations:
          summary: A change made {{ $labels.system }} slower.
          description: The gate measured {{ or $labels.name $labels.figure }} as {{ $value | humanizePercentage }} worse, and a repeat confirmed it.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/RegressionOver10Percent.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-regression"
          drill: orchestrator/commands/gate/verdicts.long.test.ts
