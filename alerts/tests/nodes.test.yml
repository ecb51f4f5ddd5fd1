rule_files: [../nodes.rules.yml]
evaluation_interval: 1s

tests:
  - name: ClusterNodeDown, a node misses one scrape, and later is down for 15 s
    interval: 1s
    input_series:
      - { series: 'up{job="kv", node="0", instance="a"}', values: "1x60" }
      - { series: 'up{job="kv", node="1", instance="b"}', values: "1x9 0 1x8 0x14 1x25" }
    alert_rule_test:
      - { alertname: ClusterNodeDown, eval_time: 15s, exp_alerts: [] }
      - { alertname: ClusterNodeDown, eval_time: 24s, exp_alerts: [] }
      - alertname: ClusterNodeDown
        eval_time: 25s
        exp_alerts:
          - exp_labels:
              { severity: critical, route: page, system: gameday, cause: unreachable, job: kv, node: "1", instance: b }
            exp_annotations:
              summary: A node of kv does not answer at b.
              description: Prometheus has had no metrics from it for 5 s. It is dead, paused or cut off, so the cluster has less redundancy. Check whether its process is running, and read the end of its log.
              runbook_url: docs/runbooks/ClusterNodeDown.md
              depends_on_speed: progress
              dashboard_url: d/gameday-cluster
              drill: kv/drills/node-killed
      - { alertname: ClusterNodeDown, eval_time: 35s, exp_alerts: [] }
    promql_expr_test:
      - expr: count by (alertstate) (ALERTS)
        eval_time: 24s
        exp_samples: [{ labels: '{alertstate="pending"}', value: 1 }]

  - name: ClusterNodeDown, a pod is deleted, and comes back with another address
    interval: 1s
    input_series:
      - { series: 'up{job="kv", instance="a"}', values: "1x120" }
      - { series: 'up{job="kv", instance="b"}', values: "1x19 stale" }
      - { series: 'up{job="kv", instance="c"}', values: "_x100 1x20" }
    alert_rule_test:
      - { alertname: ClusterNodeDown, eval_time: 24s, exp_alerts: [] }
      - alertname: ClusterNodeDown
        eval_time: 25s
        exp_alerts: &vanished
          - exp_labels: { severity: critical, route: page, system: gameday, cause: vanished, job: kv }
            exp_annotations:
              summary: A node of kv has vanished from service discovery.
              description: "Nodes missing from Prometheus' targets: 1. A pod was deleted or cannot be scheduled, or a target was removed. Check which `up` series have ended."
              runbook_url: docs/runbooks/ClusterNodeDown.md
              depends_on_speed: progress
              dashboard_url: d/gameday-cluster
              drill: kv/drills/node-killed
              measures: missing targets
              judged_range: 4s
      - { alertname: ClusterNodeDown, eval_time: 99s, exp_alerts: *vanished }
      - { alertname: ClusterNodeDown, eval_time: 100s, exp_alerts: [] }
    promql_expr_test:
      - expr: count by (alertstate) (ALERTS)
        eval_time: 24s
        exp_samples: [{ labels: '{alertstate="pending"}', value: 1 }]

  - name: ClusterNodeDown, the last target vanishes
    interval: 1s
    input_series:
      - { series: 'up{job="kv", instance="a"}', values: "1x19 stale" }
    alert_rule_test:
      - { alertname: ClusterNodeDown, eval_time: 25s, exp_alerts: *vanished }

  - name: ClusterNodeDown, a pod and the one that replaces it are both targets for a while
    interval: 1s
    input_series:
      - { series: 'up{job="kv", instance="a"}', values: "1x79 stale" }
      - { series: 'up{job="kv", instance="b"}', values: "_x50 1x50" }
    alert_rule_test:
      - { alertname: ClusterNodeDown, eval_time: 100s, exp_alerts: [] }
