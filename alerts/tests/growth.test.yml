# The alert on the growth that Gameday measures. The first values come after 30 s of load, and those of memory after 2 min.
rule_files: [../gameday.rules.yml]
evaluation_interval: 1s

tests:
  - name: ResourceRunningOut, memory is 10 min from its limit, and then levels off
    interval: 10s
    input_series:
      - { series: gameday_objective_time_to_limit_seconds, values: "3600x20" }
      - {
          series: 'gameday_member_time_to_limit_seconds{member="api", resource="memory"}',
          values: "_x12 Inf 600 600 Inf Inf",
        }
      - { series: 'gameday_member_time_to_limit_seconds{member="api", resource="threads"}', values: "_x3 Inf Inf" }
    alert_rule_test:
      - { alertname: ResourceRunningOut, eval_time: 20s, exp_alerts: [] }
      - { alertname: ResourceRunningOut, eval_time: 129s, exp_alerts: [] }
      - alertname: ResourceRunningOut
        eval_time: 130s
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: gameday, member: api, resource: memory }
            exp_annotations:
              summary: api runs out of memory sooner than the objective allows.
              description: At the current rate it reaches the limit in 10m 0s. The report shows what grows, and by how much per request.
              runbook_url: docs/runbooks/ResourceRunningOut.md
              depends_on_speed: never
              dashboard_url: d/gameday-soak
              drill: growth/drills/leak
              stays: leaked resources are not released, and the last forecast is kept after the load
      - { alertname: ResourceRunningOut, eval_time: 150s, exp_alerts: [] }

  - name: ResourceRunningOut, descriptors leak before memory can be told, and the disk fills more slowly than the objective
    interval: 10s
    input_series:
      - { series: gameday_objective_time_to_limit_seconds, values: "3600x6" }
      - { series: 'gameday_member_time_to_limit_seconds{member="api", resource="descriptors"}', values: "_x3 600x3" }
      - { series: 'gameday_member_time_to_limit_seconds{member="db", resource="disk"}', values: "_x3 3601x3" }
    alert_rule_test:
      - alertname: ResourceRunningOut
        eval_time: 30s
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: gameday, member: api, resource: descriptors }
            exp_annotations:
              summary: api runs out of descriptors sooner than the objective allows.
              description: At the current rate it reaches the limit in 10m 0s. The report shows what grows, and by how much per request.
              runbook_url: docs/runbooks/ResourceRunningOut.md
              depends_on_speed: never
              dashboard_url: d/gameday-soak
              drill: growth/drills/leak
              stays: leaked resources are not released, and the last forecast is kept after the load

  - name: ResourceRunningOut, the scenario has no objective
    interval: 10s
    input_series:
      - { series: 'gameday_member_time_to_limit_seconds{member="api", resource="memory"}', values: "600x6" }
    alert_rule_test:
      - { alertname: ResourceRunningOut, eval_time: 60s, exp_alerts: [] }
