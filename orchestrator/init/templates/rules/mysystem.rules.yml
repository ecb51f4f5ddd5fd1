# Alert rules on your system's metrics. Use the same rules in tests and in production. In a run, the label `job` is
# the system's name.
groups:
  - name: mysystem
    rules:
      - alert: MysystemNodeDown
        expr: up{job="mysystem"} == 0
        for: 2s
        labels: { severity: critical, route: page, system: mysystem }
        annotations:
          summary: A node does not answer Prometheus.
          description: >-
            {{ $labels.instance }} has not answered a scrape for 2 s: it is down or hung. Read the end of its log.
          runbook_url: runbooks/MysystemNodeDown.md
          drill: drills/node-down
