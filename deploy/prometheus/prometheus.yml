# Prometheus of docker-compose.scale-test.yml, with the intervals of prometheus/prometheus.yml. start.sh fills /tmp.
global:
  scrape_interval: 1s
  evaluation_interval: 1s
  rule_query_offset: 3s
  external_labels: { dashboard_base: "http://127.0.0.1:3000/" }

rule_files:
  - scenario.rules.yml
  - ../../alerts/gameday.rules.yml
  - ../../alerts/slo.rules.yml
  - ../../prometheus/recording/gameday.rules.yml
  - /tmp/alerts/*.yml
  - /tmp/recording/*.yml

alerting:
  alertmanagers: [{ static_configs: [{ targets: ["alertmanager:9093"] }] }]

scrape_configs:
  - job_name: nodes
    file_sd_configs: [{ files: [/tmp/targets/*.yml] }]
  - job_name: collector
    static_configs: [{ targets: ["collector:8889"] }]

storage:
  tsdb: { out_of_order_time_window: 1m }
