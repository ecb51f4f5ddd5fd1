rule_files: [../scale.rules.yml]

tests:
  - name: within the limits
    input_series:
      - { series: 'gameday_scale_memory_bytes_per_node{figure="memory", run="a", nodes="10000"}', values: "700000000" }
      - { series: 'gameday_scale_network_ratio{figure="bandwidth", run="a", nodes="10000"}', values: "0.5" }
      - { series: 'gameday_scale_recovery_seconds{figure="recovery", run="a", nodes="10000"}', values: "29" }
      - { series: 'gameday_scale_fit_ratio{figure="throughput"}', values: "0.95" }
      - { series: 'gameday_scale_fit_ratio{figure="latency"}', values: "0.5" }
      - { series: 'gameday_scale_growth_ratio{figure="latency"}', values: "0.99" }
      - { series: 'gameday_scale_linear_fit_ratio{figure="latency"}', values: "0.4" }
    alert_rule_test:
      - { eval_time: 0s, alertname: ScaleLimitExceeded, exp_alerts: [] }
      - { eval_time: 0s, alertname: ScaleFitPoor, exp_alerts: [] }

  - name: beyond them
    input_series:
      - { series: 'gameday_scale_memory_bytes_per_node{figure="memory", run="a", nodes="5000"}', values: "700000000" }
      - { series: 'gameday_scale_fit_ratio{figure="throughput"}', values: "0.9" }
      - { series: 'gameday_scale_growth_ratio{figure="latency"}', values: "0.99" }
    alert_rule_test:
      - eval_time: 0s
        alertname: ScaleLimitExceeded
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: avalanche, figure: memory, run: a, nodes: "5000" }
            exp_annotations:
              summary: The memory of a is beyond its limit.
              description: The measured value is 700M.
              runbook_url: docs/runbooks/ScaleLimitExceeded.md
              dashboard_url: d/gameday-avalanche
              drill: services/avalanche/commands/scale/rules.integration.test.ts
      - eval_time: 0s
        alertname: ScaleFitPoor
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: avalanche, figure: throughput }
            exp_annotations:
              summary: The throughput does not fit a straight line.
              description: R² is 0.90.
              measures: R²
              runbook_url: docs/runbooks/ScaleFitPoor.md
              dashboard_url: d/gameday-avalanche
              drill: services/avalanche/commands/scale/rules.integration.test.ts

  - name: a latency that grows little, but in proportion to N
    input_series:
      - { series: 'gameday_scale_fit_ratio{figure="latency"}', values: "0.8" }
      - { series: 'gameday_scale_growth_ratio{figure="latency"}', values: "0.91" }
      - { series: 'gameday_scale_linear_fit_ratio{figure="latency"}', values: "1" }
    alert_rule_test:
      - eval_time: 0s
        alertname: ScaleFitPoor
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: avalanche, figure: latency }
            exp_annotations:
              summary: The latency does not fit a straight line.
              description: R² is 0.80.
              measures: R²
              runbook_url: docs/runbooks/ScaleFitPoor.md
              dashboard_url: d/gameday-avalanche
              drill: services/avalanche/commands/scale/rules.integration.test.ts
