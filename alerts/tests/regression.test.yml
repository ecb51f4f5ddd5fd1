rule_files: [../regression.rules.yml]

tests:
  - name: worse in both rounds
    input_series:
      - { series: 'gameday_regression_change_ratio{system="kv", figure="cpu", round="first"}', values: "0.1" }
      - { series: 'gameday_regression_lower_ratio{system="kv", figure="cpu", round="first"}', values: "0.01" }
      - { series: 'gameday_regression_change_ratio{system="kv", figure="cpu", round="repeat"}', values: "0.1" }
      - { series: 'gameday_regression_lower_ratio{system="kv", figure="cpu", round="repeat"}', values: "0.01" }
    alert_rule_test:
      - eval_time: 0s
        alertname: RegressionOver10Percent
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: kv, figure: cpu, round: first }
            exp_annotations:
              summary: A change made kv slower.
              description: The gate measured cpu as 10% worse, and a repeat confirmed it.
              runbook_url: docs/runbooks/RegressionOver10Percent.md
              dashboard_url: d/gameday-regression
              drill: orchestrator/commands/gate/verdicts.long.test.ts

  - name: without a repeat
    input_series:
      - { series: 'gameday_regression_change_ratio{system="kv", figure="cpu", round="first"}', values: "0.3" }
      - { series: 'gameday_regression_lower_ratio{system="kv", figure="cpu", round="first"}', values: "0.2" }
    alert_rule_test:
      - eval_time: 0s
        alertname: RegressionOver10Percent
        exp_alerts: []

  - name: below 10 % in the repeat
    input_series:
      - { series: 'gameday_regression_change_ratio{system="kv", figure="cpu", round="first"}', values: "0.3" }
      - { series: 'gameday_regression_lower_ratio{system="kv", figure="cpu", round="first"}', values: "0.2" }
      - { series: 'gameday_regression_change_ratio{system="kv", figure="cpu", round="repeat"}', values: "0.09" }
      - { series: 'gameday_regression_lower_ratio{system="kv", figure="cpu", round="repeat"}', values: "0.05" }
    alert_rule_test:
      - eval_time: 0s
        alertname: RegressionOver10Percent
        exp_alerts: []

  - name: within the noise in the first round
    input_series:
      - { series: 'gameday_regression_change_ratio{system="kv", figure="cpu", round="first"}', values: "0.3" }
      - { series: 'gameday_regression_lower_ratio{system="kv", figure="cpu", round="first"}', values: "0" }
      - { series: 'gameday_regression_change_ratio{system="kv", figure="cpu", round="repeat"}', values: "0.3" }
      - { series: 'gameday_regression_lower_ratio{system="kv", figure="cpu", round="repeat"}', values: "0.2" }
    alert_rule_test:
      - eval_time: 0s
        alertname: RegressionOver10Percent
        exp_alerts: []

  - name: only a service that is certainly over its limit in both rounds
    input_series:
      - {
          series: 'gameday_regression_coarse_change_ratio{system="kv", figure="memory", name="over", round="first"}',
          values: "0.5",
        }
      - {
          series: 'gameday_regression_coarse_lower_ratio{system="kv", figure="memory", name="over", round="first"}',
          values: "0.21",
        }
      - {
          series: 'gameday_regression_coarse_limit_ratio{system="kv", figure="memory", name="over", round="first"}',
          values: "0.5",
        }
      - {
          series: 'gameday_regression_coarse_change_ratio{system="kv", figure="memory", name="over", round="repeat"}',
          values: "0.5",
        }
      - {
          series: 'gameday_regression_coarse_lower_ratio{system="kv", figure="memory", name="over", round="repeat"}',
          values: "0.21",
        }
      - {
          series: 'gameday_regression_coarse_limit_ratio{system="kv", figure="memory", name="over", round="repeat"}',
          values: "0.5",
        }
      - {
          series: 'gameday_regression_coarse_change_ratio{system="kv", figure="memory", name="within", round="first"}',
          values: "3",
        }
      - {
          series: 'gameday_regression_coarse_lower_ratio{system="kv", figure="memory", name="within", round="first"}',
          values: "2",
        }
      - {
          series: 'gameday_regression_coarse_limit_ratio{system="kv", figure="memory", name="within", round="first"}',
          values: "2.5",
        }
      - {
          series: 'gameday_regression_coarse_change_ratio{system="kv", figure="memory", name="within", round="repeat"}',
          values: "2",
        }
      - {
          series: 'gameday_regression_coarse_lower_ratio{system="kv", figure="memory", name="within", round="repeat"}',
          values: "1",
        }
      - {
          series: 'gameday_regression_coarse_limit_ratio{system="kv", figure="memory", name="within", round="repeat"}',
          values: "2.5",
        }
      - {
          series: 'gameday_regression_coarse_change_ratio{system="kv", figure="memory", name="noisy", round="first"}',
          values: "3",
        }
      - {
          series: 'gameday_regression_coarse_lower_ratio{system="kv", figure="memory", name="noisy", round="first"}',
          values: "0.2",
        }
      - {
          series: 'gameday_regression_coarse_limit_ratio{system="kv", figure="memory", name="noisy", round="first"}',
          values: "0.5",
        }
      - {
          series: 'gameday_regression_coarse_change_ratio{system="kv", figure="memory", name="noisy", round="repeat"}',
          values: "3",
        }
      - {
          series: 'gameday_regression_coarse_lower_ratio{system="kv", figure="memory", name="noisy", round="repeat"}',
          values: "2",
        }
      - {
          series: 'gameday_regression_coarse_limit_ratio{system="kv", figure="memory", name="noisy", round="repeat"}',
          values: "0.5",
        }
    alert_rule_test:
      - eval_time: 0s
        alertname: RegressionOverLimit
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: kv, figure: memory, name: over, round: first }
            exp_annotations:
              summary: A change made the figure memory of kv much worse.
              description: The gate measured memory for over as 50% worse, and a repeat confirmed it.
              runbook_url: docs/runbooks/RegressionOverLimit.md
              dashboard_url: d/gameday-regression
              drill: orchestrator/commands/gate/figures.long.test.ts

  - name: over its limit without a repeat
    input_series:
      - {
          series: 'gameday_regression_coarse_change_ratio{system="kv", figure="memory", name="over", round="first"}',
          values: "3",
        }
      - {
          series: 'gameday_regression_coarse_lower_ratio{system="kv", figure="memory", name="over", round="first"}',
          values: "2",
        }
      - {
          series: 'gameday_regression_coarse_limit_ratio{system="kv", figure="memory", name="over", round="first"}',
          values: "0.5",
        }
    alert_rule_test:
      - eval_time: 0s
        alertname: RegressionOverLimit
        exp_alerts: []
