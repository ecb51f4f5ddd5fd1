# Who is notified of which alert. docs/reference/alerts.md explains it; `gameday drill --page` rehearses it.
route:
  receiver: ticket
  group_by: [run_id, cluster, system]
  group_wait: 30s
  group_interval: 5m
  repeat_interval: 24h
  # The label `route` decides. Without it, critical alerts page and all others become tickets.
  routes:
    - matchers: [route="ci"]
      receiver: ci
    - matchers: [route="ticket"]
      receiver: ticket
    - matchers: [route="page"]
      <<: &page { receiver: pager, group_wait: 10s, group_interval: 1m, repeat_interval: 1h }
    - matchers: [severity="critical"]
      <<: *page

# A system that is down is slow, too, and one notification is enough. Critical alerts are never held back.
inhibit_rules:
  - source_matchers:
      - &down alertname=~".*(NoLeader|NatsAway|RelayAway|FinalityStalled)"
      - severity="critical"
      - system!=""
    target_matchers:
      - &slow alertname=~".*(Slow|LatencyHigh|Lagging|Waiting|ThroughputLow)"
      - severity="warning"
    equal: [run_id, cluster, system]
  # What k6 measures has `system: gameday`, whichever system the run is about.
  - source_matchers: [*down, severity="critical", run_id!=""]
    target_matchers: [*slow, severity="warning", system="gameday"]
    equal: [run_id]

# Each file holds the URL of a webhook. Any other integration of Alertmanager can take its place.
receivers:
  - name: pager
    webhook_configs: [{ url_file: /etc/alertmanager/pager.url }]
  - name: ticket
    webhook_configs: [{ url_file: /etc/alertmanager/ticket.url }]
  - name: ci
    webhook_configs: [{ url_file: /etc/alertmanager/ci.url }]
