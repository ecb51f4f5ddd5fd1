# The rules of `gameday gate`. Runs do not load them. A ratio of 0.1 means that the head needs 10 % more time or bytes than the base.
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

      # Each of these figures has its own limit, which orchestrator/gate/figures.ts lists.
      - alert: RegressionOverLimit
        expr: |
          (gameday_regression_coarse_change_ratio{round="first"} >= gameday_regression_coarse_limit_ratio
            and gameday_regression_coarse_lower_ratio > 0.2)
            and ignoring (round)
          (gameday_regression_coarse_change_ratio{round="repeat"} >= gameday_regression_coarse_limit_ratio
            and gameday_regression_coarse_lower_ratio > 0.2)
        labels: { severity: warning, route: ci }
        annotations:
          summary: A change made the figure {{ $labels.figure }} of {{ $labels.system }} much worse.
          description: The gate measured {{ $labels.figure }}{{ with $labels.name }} for {{ . }}{{ end }} as {{ $value | humanizePercentage }} worse, and a repeat confirmed it.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/RegressionOverLimit.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-regression"
          drill: orchestrator/commands/gate/figures.long.test.ts
