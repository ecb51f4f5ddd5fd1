# The alerts on capacity: silent while healthy, silent before their `for` has passed, firing after it.
rule_files:
  - ../avalanche.rules.yml
evaluation_interval: 1s
tests:
  - name: AvalancheOverloaded, from 10 s to 30 s
    interval: 1s
    input_series:
      - series: avalanche_refused_total{job="avalanche", reason="overload"}
        values: "0x10 10+10x19 200x20"
    alert_rule_test:
      - { alertname: AvalancheOverloaded, eval_time: 9s, exp_alerts: [] }
      - { alertname: AvalancheOverloaded, eval_time: 12s, exp_alerts: [] }
      - { alertname: AvalancheOverloaded, eval_time: 40s, exp_alerts: [] }
      - alertname: AvalancheOverloaded
        eval_time: 25s
        exp_alerts:
          - exp_labels: { severity: warning, route: ticket, system: avalanche, job: avalanche }
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: 10.0 requests per second are rejected because of overload. They are safe to retry. Lower the rate, or add CPUs.
              drill: avalanche/drills/overload
              measures: refused requests
              runbook_url: docs/runbooks/AvalancheOverloaded.md
              depends_on_speed: progress
              summary: Processes are overloaded and reject transactions.
  - name: AvalancheGoodputLow, half of the peak succeeds
    interval: 1s
    input_series:
      - series: gameday_phase{phase="loading"}
        values: "1x60"
      - series: gameday_objective_goodput_ratio
        values: "0.8x60"
      - series: k6_operations_total{run_id="r", outcome="ok"}
        values: "0+100x20 2050+50x39"
      - series: k6_operations_total{run_id="r", outcome="failed"}
        values: "0x20 150+150x39"
    alert_rule_test:
      - { alertname: AvalancheGoodputLow, eval_time: 19s, exp_alerts: [] }
      - { alertname: AvalancheGoodputLow, eval_time: 25s, exp_alerts: [] }
      - alertname: AvalancheGoodputLow
        eval_time: 40s
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: avalanche, run_id: r }
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: Goodput is 50% of the peak rate, although clients send more. Check what else is using the CPU.
              drill: avalanche/drills/overload
              runbook_url: docs/runbooks/AvalancheGoodputLow.md
              depends_on_speed: progress
              summary: Goodput under overload is below the objective.
  - name: AvalancheGoodputLow, the load falls, and none of it succeeds any more
    interval: 1s
    input_series:
      - series: gameday_phase{phase="loading"}
        values: "1x60"
      - series: gameday_objective_goodput_ratio
        values: "0.5x60"
      - series: k6_operations_total{run_id="r", outcome="ok"}
        values: "0+100x20 2000x39"
      - series: k6_operations_total{run_id="r", outcome="failed"}
        values: "0x20 40+40x39"
    promql_expr_test:
      - expr: count(ALERTS{alertname="AvalancheGoodputLow", alertstate="firing"})
        eval_time: 40s
        exp_samples: [{ value: 1 }]
  - name: AvalancheGoodputLow, the load itself falls
    interval: 1s
    input_series:
      - series: gameday_phase{phase="loading"}
        values: "1x60"
      - series: gameday_objective_goodput_ratio
        values: "0.8x60"
      - series: k6_operations_total{run_id="r", outcome="ok"}
        values: "0+100x20 2050+50x39"
    alert_rule_test:
      - { alertname: AvalancheGoodputLow, eval_time: 40s, exp_alerts: [] }
  - name: AvalancheGoodputLow, twice the measured peak is offered, and 70 % of it succeeds from the start
    interval: 1s
    input_series:
      - series: gameday_phase{phase="loading"}
        values: "1x30"
      - series: gameday_objective_goodput_ratio
        values: "0.8x30"
      - series: gameday_load_peak_per_second
        values: "100x30"
      - series: k6_operations_total{run_id="r", outcome="ok"}
        values: "0+70x30"
      - series: k6_operations_total{run_id="r", outcome="failed"}
        values: "0+130x30"
    alert_rule_test:
      - { alertname: AvalancheGoodputLow, eval_time: 10s, exp_alerts: [] }
      - alertname: AvalancheGoodputLow
        eval_time: 20s
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: avalanche, run_id: r }
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: Goodput is 70% of the peak rate, although clients send more. Check what else is using the CPU.
              drill: avalanche/drills/overload
              runbook_url: docs/runbooks/AvalancheGoodputLow.md
              depends_on_speed: progress
              summary: Goodput under overload is below the objective.
  - name: AvalancheGoodputLow, twice the measured peak is offered, and 85 % of it succeeds
    interval: 1s
    input_series:
      - series: gameday_phase{phase="loading"}
        values: "1x30"
      - series: gameday_objective_goodput_ratio
        values: "0.8x30"
      - series: gameday_load_peak_per_second
        values: "100x30"
      - series: k6_operations_total{run_id="r", outcome="ok"}
        values: "0+85x30"
      - series: k6_operations_total{run_id="r", outcome="failed"}
        values: "0+115x30"
    alert_rule_test:
      - { alertname: AvalancheGoodputLow, eval_time: 8s, exp_alerts: [] }
      - { alertname: AvalancheGoodputLow, eval_time: 9s, exp_alerts: [] }
      - { alertname: AvalancheGoodputLow, eval_time: 12s, exp_alerts: [] }
      - { alertname: AvalancheGoodputLow, eval_time: 20s, exp_alerts: [] }
  - name: AvalancheGoodputLow, 70 % of the peak succeeds on a machine with 80 % of its speed
    interval: 1s
    input_series:
      - series: gameday_phase{phase="loading"}
        values: "1x30"
      - series: gameday_objective_goodput_ratio
        values: "0.8x30"
      - series: gameday_load_peak_per_second
        values: "100x30"
      - series: gameday_machine_speed_ratio
        values: "0.8x30"
      - series: k6_operations_total{run_id="r", outcome="ok"}
        values: "0+70x30"
      - series: k6_operations_total{run_id="r", outcome="failed"}
        values: "0+130x30"
    alert_rule_test:
      - { alertname: AvalancheGoodputLow, eval_time: 20s, exp_alerts: [] }
  - name: AvalancheGoodputLow, 90 % of the peak succeeds on a machine with 120 % of its speed
    interval: 1s
    input_series:
      - series: gameday_phase{phase="loading"}
        values: "1x30"
      - series: gameday_objective_goodput_ratio
        values: "0.8x30"
      - series: gameday_load_peak_per_second
        values: "100x30"
      - series: gameday_machine_speed_ratio
        values: "1.2x30"
      - series: k6_operations_total{run_id="r", outcome="ok"}
        values: "0+90x30"
      - series: k6_operations_total{run_id="r", outcome="failed"}
        values: "0+110x30"
    alert_rule_test:
      - alertname: AvalancheGoodputLow
        eval_time: 20s
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: avalanche, run_id: r }
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: Goodput is 75% of the peak rate, although clients send more. Check what else is using the CPU.
              drill: avalanche/drills/overload
              runbook_url: docs/runbooks/AvalancheGoodputLow.md
              depends_on_speed: progress
              summary: Goodput under overload is below the objective.
  - name: AvalancheGoodputLow, half the peak succeeds in a burst of 6 s
    interval: 1s
    input_series:
      - series: gameday_phase{phase="loading"}
        values: "1x40"
      - series: gameday_objective_goodput_ratio
        values: "0.8x40"
      - series: gameday_load_peak_per_second
        values: "100x40"
      - series: k6_operations_total{run_id="r", outcome="ok"}
        values: "0+40x20 850+50x5 1140+40x14"
      - series: k6_operations_total{run_id="r", outcome="failed"}
        values: "0x20 150+150x5 900x14"
    alert_rule_test:
      - alertname: AvalancheGoodputLow
        eval_time: 28s
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: avalanche, run_id: r }
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: Goodput is 61.4% of the peak rate, although clients send more. Check what else is using the CPU.
              drill: avalanche/drills/overload
              runbook_url: docs/runbooks/AvalancheGoodputLow.md
              depends_on_speed: progress
              summary: Goodput under overload is below the objective.
  - name: AvalancheGoodputLow, 90 % of the peak succeeds in a burst of 6 s
    interval: 1s
    input_series:
      - series: gameday_phase{phase="loading"}
        values: "1x40"
      - series: gameday_objective_goodput_ratio
        values: "0.8x40"
      - series: gameday_load_peak_per_second
        values: "100x40"
      - series: k6_operations_total{run_id="r", outcome="ok"}
        values: "0+40x20 890+90x5 1380+40x14"
      - series: k6_operations_total{run_id="r", outcome="failed"}
        values: "0x20 110+110x5 660x14"
    alert_rule_test:
      - alertname: AvalancheGoodputLow
        eval_time: 28s
        exp_alerts: []
  - name: AvalancheGoodputLow, 42 % of the peak succeeds on a machine that seems to have half its speed
    interval: 1s
    input_series:
      - series: gameday_phase{phase="loading"}
        values: "1x40"
      - series: gameday_objective_goodput_ratio
        values: "0.8x40"
      - series: gameday_load_peak_per_second
        values: "100x40"
      - series: gameday_machine_speed_ratio
        values: "0.5x40"
      - series: k6_operations_total{run_id="r", outcome="ok"}
        values: "0+42x40"
      - series: k6_operations_total{run_id="r", outcome="failed"}
        values: "0+158x40"
    alert_rule_test:
      - alertname: AvalancheGoodputLow
        eval_time: 20s
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: avalanche, run_id: r }
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: Goodput is 70% of the peak rate, although clients send more. Check what else is using the CPU.
              drill: avalanche/drills/overload
              runbook_url: docs/runbooks/AvalancheGoodputLow.md
              depends_on_speed: progress
              summary: Goodput under overload is below the objective.
  - name: AvalancheRefusalSlow, refusals take 1 to 2 s
    interval: 1s
    input_series:
      - series: gameday_objective_refusal_p95_seconds
        values: "5x9 0.5x30"
      - series: k6_http_req_duration_seconds{run_id="r", status="503"}
        values: "{{schema:0 count:1 sum:1.5 offset:1 buckets:[1]}}+{{schema:0 count:1 sum:1.5 offset:1 buckets:[1]}}x40"
    alert_rule_test:
      - { alertname: AvalancheRefusalSlow, eval_time: 9s, exp_alerts: [] }
      - { alertname: AvalancheRefusalSlow, eval_time: 12s, exp_alerts: [] }
      - alertname: AvalancheRefusalSlow
        eval_time: 25s
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: avalanche, run_id: r }
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: The p95 latency of rejected requests is 1.932s. Check the event loop lag.
              drill: avalanche/drills/overload
              runbook_url: docs/runbooks/AvalancheRefusalSlow.md
              depends_on_speed: latency
              summary: Rejecting a request takes longer than the objective allows.
  - name: AvalancheRefusalSlow, 2.5 % of the refusals of the last 10 s are slow, all in the last second
    interval: 1s
    input_series:
      - series: gameday_phase{phase="loading"}
        values: "1x20 0x20"
      - series: gameday_objective_refusal_p95_seconds
        values: "0.5x40"
      - series: k6_http_req_duration_seconds{run_id="r", status="503"}
        values: >-
          {{schema:0 count:100 sum:10 offset:-3 buckets:[100 0 0 0 0]}}+{{schema:0 count:100 sum:10 offset:-3 buckets:[100 0 0 0 0]}}x19
          {{schema:0 count:2100 sum:245 offset:-3 buckets:[2075 0 0 0 25]}}x20
    alert_rule_test:
      - { alertname: AvalancheRefusalSlow, eval_time: 24s, exp_alerts: [] }
      - { alertname: AvalancheRefusalSlow, eval_time: 28s, exp_alerts: [] }
  - name: AvalancheRefusalSlow, all refusals of the last second are slow
    interval: 1s
    input_series:
      - series: gameday_phase{phase="loading"}
        values: "1x20 0x20"
      - series: gameday_objective_refusal_p95_seconds
        values: "0.5x40"
      - series: k6_http_req_duration_seconds{run_id="r", status="503"}
        values: >-
          {{schema:0 count:100 sum:10 offset:-3 buckets:[100 0 0 0 0]}}+{{schema:0 count:100 sum:10 offset:-3 buckets:[100 0 0 0 0]}}x19
          {{schema:0 count:2100 sum:350 offset:-3 buckets:[2000 0 0 0 100]}}x20
    alert_rule_test:
      - alertname: AvalancheRefusalSlow
        eval_time: 24s
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: avalanche, run_id: r }
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: The p95 latency of rejected requests is 1.682s. Check the event loop lag.
              drill: avalanche/drills/overload
              runbook_url: docs/runbooks/AvalancheRefusalSlow.md
              depends_on_speed: latency
              summary: Rejecting a request takes longer than the objective allows.
  - name: AvalancheProcessorsBusy, all are in use from 10 s to 30 s
    interval: 1s
    input_series:
      - series: gameday_objective_processors_ratio
        values: "0.95x60"
      - series: gameday_machine_processors_ratio{by="run"}
        values: "0.5x9 1x20 0.5x20"
    alert_rule_test:
      - { alertname: AvalancheProcessorsBusy, eval_time: 9s, exp_alerts: [] }
      - { alertname: AvalancheProcessorsBusy, eval_time: 15s, exp_alerts: [] }
      - { alertname: AvalancheProcessorsBusy, eval_time: 40s, exp_alerts: [] }
      - alertname: AvalancheProcessorsBusy
        eval_time: 25s
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: avalanche }
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: CPU usage is 100%. More load will add latency but little throughput.
              drill: avalanche/drills/growth
              stays: it fires while usage is above the objective, which the drill sets close to zero
              runbook_url: docs/runbooks/AvalancheProcessorsBusy.md
              depends_on_speed: progress
              summary: CPU usage is above the objective.
  - name: AvalancheResourceGrowing, memory
    interval: 1s
    input_series:
      - series: gameday_objective_time_to_limit_seconds
        values: "60x9 3600x120"
      - series: gameday_node_memory_limit_bytes{job="avalanche"}
        values: "1000.5x120"
      - series: process_resident_memory_bytes{job="avalanche"}
        values: "0+1x120"
    alert_rule_test:
      - { alertname: AvalancheResourceGrowing, eval_time: 9s, exp_alerts: [] }
      - { alertname: AvalancheResourceGrowing, eval_time: 69s, exp_alerts: [] }
      - alertname: AvalancheResourceGrowing
        eval_time: 100s
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: avalanche, job: avalanche, resource: memory }
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: At this rate it reaches its limit in 15m 0s. See the soak dashboard.
              drill: avalanche/drills/growth
              stays: it fires while usage is above the objective, which the drill sets close to zero
              judged_range: 2m
              runbook_url: docs/runbooks/AvalancheResourceGrowing.md
              depends_on_speed: progress
              summary: The use of memory grows faster than the objective allows.
  - name: AvalancheResourceGrowing, descriptors
    interval: 1s
    input_series:
      - series: gameday_objective_time_to_limit_seconds
        values: "60x9 3600x120"
      - series: process_max_fds{job="avalanche"}
        values: "1000.5x120"
      - series: process_open_fds{job="avalanche"}
        values: "0+1x120"
    alert_rule_test:
      - { alertname: AvalancheResourceGrowing, eval_time: 9s, exp_alerts: [] }
      - { alertname: AvalancheResourceGrowing, eval_time: 69s, exp_alerts: [] }
      - alertname: AvalancheResourceGrowing
        eval_time: 100s
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: avalanche, job: avalanche, resource: descriptors }
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: At this rate it reaches its limit in 15m 0s. See the soak dashboard.
              drill: avalanche/drills/growth
              stays: it fires while usage is above the objective, which the drill sets close to zero
              judged_range: 2m
              runbook_url: docs/runbooks/AvalancheResourceGrowing.md
              depends_on_speed: progress
              summary: The use of descriptors grows faster than the objective allows.
  - name: AvalancheResourceGrowing, clients connect once
    interval: 1s
    input_series:
      - series: gameday_objective_time_to_limit_seconds
        values: "7200x200"
      - series: process_max_fds{job="avalanche"}
        values: "4096x200"
      - series: process_open_fds{job="avalanche"}
        values: "35x19 35+25x10 285x170"
    alert_rule_test:
      - { alertname: AvalancheResourceGrowing, eval_time: 85s, exp_alerts: [] }
      - { alertname: AvalancheResourceGrowing, eval_time: 100s, exp_alerts: [] }
  - name: AvalancheResourceGrowing, disk
    interval: 1s
    input_series:
      - series: gameday_objective_time_to_limit_seconds
        values: "60x9 3600x120"
      - series: avalanche_disk_free_bytes{job="avalanche"}
        values: "1000.5-1x120"
    alert_rule_test:
      - { alertname: AvalancheResourceGrowing, eval_time: 9s, exp_alerts: [] }
      - { alertname: AvalancheResourceGrowing, eval_time: 69s, exp_alerts: [] }
      - alertname: AvalancheResourceGrowing
        eval_time: 100s
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: avalanche, job: avalanche, resource: disk }
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: At this rate it reaches its limit in 15m 0s. See the soak dashboard.
              drill: avalanche/drills/growth
              stays: it fires while usage is above the objective, which the drill sets close to zero
              judged_range: 2m
              runbook_url: docs/runbooks/AvalancheResourceGrowing.md
              depends_on_speed: progress
              summary: The use of disk grows faster than the objective allows.
  - name: AvalancheResourceGrowing, event loop lag
    interval: 1s
    input_series:
      - series: gameday_objective_time_to_limit_seconds
        values: "60x9 3600x120"
      - series: nodejs_eventloop_lag_mean_seconds{job="avalanche"}
        values: "0+0.0009995x120"
    alert_rule_test:
      - { alertname: AvalancheResourceGrowing, eval_time: 9s, exp_alerts: [] }
      - { alertname: AvalancheResourceGrowing, eval_time: 69s, exp_alerts: [] }
      - alertname: AvalancheResourceGrowing
        eval_time: 100s
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: avalanche, job: avalanche, resource: event loop lag }
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: At this rate it reaches its limit in 15m 0s. See the soak dashboard.
              drill: avalanche/drills/growth
              stays: it fires while usage is above the objective, which the drill sets close to zero
              judged_range: 2m
              runbook_url: docs/runbooks/AvalancheResourceGrowing.md
              depends_on_speed: progress
              summary: The use of event loop lag grows faster than the objective allows.
