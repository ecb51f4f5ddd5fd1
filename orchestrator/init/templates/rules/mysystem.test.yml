# promtool test rules: silent while healthy, silent before `for` has passed, firing after it, silent again.
rule_files: [mysystem.rules.yml]
evaluation_interval: 1s

tests:
  - name: MysystemNodeDown, a node is away from 10 s to 20 s
    interval: 1s
    input_series:
      - { series: 'up{job="mysystem", instance="a"}', values: "1x30" }
      - { series: 'up{job="mysystem", instance="b"}', values: "1x9 0x9 1x10" }
    alert_rule_test:
      - { alertname: MysystemNodeDown, eval_time: 11s, exp_alerts: [] }
      - alertname: MysystemNodeDown
        eval_time: 12s
        exp_alerts:
          - exp_labels: { severity: critical, route: page, system: mysystem, job: mysystem, instance: b }
            exp_annotations:
              summary: A node does not answer Prometheus.
              description: "b has not answered a scrape for 2 s: it is down or hung. Read the end of its log."
              runbook_url: runbooks/MysystemNodeDown.md
              drill: drills/node-down
      - { alertname: MysystemNodeDown, eval_time: 20s, exp_alerts: [] }
