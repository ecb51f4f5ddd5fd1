# Growth over many minutes. The rules are evaluated as often as the series have samples.
rule_files:
  - ../avalanche.rules.yml
evaluation_interval: 10s
tests:
  - name: AvalancheResourceGrowing, 300 descriptors leak every four minutes
    interval: 10s
    input_series:
      - series: gameday_objective_time_to_limit_seconds
        values: "7200x150"
      - series: process_max_fds{job="avalanche"}
        values: "4096x150"
      - series: process_open_fds{job="avalanche"}
        values: "196x11 496x23 796x23 1096x23 1396x23"
    alert_rule_test:
      - { alertname: AvalancheResourceGrowing, eval_time: 4m, exp_alerts: [] }
      - { alertname: AvalancheResourceGrowing, eval_time: 9m, exp_alerts: [] }
      - { alertname: AvalancheResourceGrowing, eval_time: 11m30s, exp_alerts: [] }
      - alertname: AvalancheResourceGrowing
        eval_time: 13m
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: avalanche, job: avalanche, resource: descriptors }
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: At this rate it reaches its limit in 50m 0s. See the soak dashboard.
              drill: avalanche/drills/growth
              stays: it fires while usage is above the objective, which the drill sets close to zero
              judged_range: 2m
              runbook_url: docs/runbooks/AvalancheResourceGrowing.md
              depends_on_speed: progress
              summary: The use of descriptors grows faster than the objective allows.
  - name: AvalancheResourceGrowing, 2,000 clients connect once, and stay
    interval: 10s
    input_series:
      - series: gameday_objective_time_to_limit_seconds
        values: "7200x150"
      - series: process_max_fds{job="avalanche"}
        values: "4096x150"
      - series: process_open_fds{job="avalanche"}
        values: "35x59 2035x90"
    alert_rule_test:
      - { alertname: AvalancheResourceGrowing, eval_time: 11m, exp_alerts: [] }
      - { alertname: AvalancheResourceGrowing, eval_time: 12m, exp_alerts: [] }
      - { alertname: AvalancheResourceGrowing, eval_time: 14m, exp_alerts: [] }
      - { alertname: AvalancheResourceGrowing, eval_time: 16m, exp_alerts: [] }
      - { alertname: AvalancheResourceGrowing, eval_time: 17m, exp_alerts: [] }
      - { alertname: AvalancheResourceGrowing, eval_time: 19m, exp_alerts: [] }
      - { alertname: AvalancheResourceGrowing, eval_time: 21m, exp_alerts: [] }
      - { alertname: AvalancheResourceGrowing, eval_time: 24m, exp_alerts: [] }
  - name: AvalancheResourceGrowing, clients connect anew every ten minutes
    interval: 10s
    input_series:
      - series: gameday_objective_time_to_limit_seconds
        values: "7200x150"
      - series: process_max_fds{job="avalanche"}
        values: "4096x150"
      - series: process_open_fds{job="avalanche"}
        values: "35 1035x58 35 1035x58 35 1035x29"
    alert_rule_test:
      - { alertname: AvalancheResourceGrowing, eval_time: 12m, exp_alerts: [] }
      - { alertname: AvalancheResourceGrowing, eval_time: 16m, exp_alerts: [] }
      - { alertname: AvalancheResourceGrowing, eval_time: 19m, exp_alerts: [] }
      - { alertname: AvalancheResourceGrowing, eval_time: 22m, exp_alerts: [] }
