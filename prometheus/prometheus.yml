# Prometheus for game days. `gameday run` starts its Prometheus with this file, with `rule_files` and the target files replaced by those
# of the run; it also works as it stands (see README.md).
global:
  # Failures last seconds here, so rules have to look every second.
  scrape_interval: 1s
  scrape_timeout: 1s
  evaluation_interval: 1s
  # k6 pushes once a second what happened in the second before. Rules look 3 s back, so that the last push is in.
  rule_query_offset: 3s
  external_labels:
    # Bases of the links in alerts; empty (the default) leaves paths from the project's root, which `gameday` resolves itself.
    # End them with a slash: https://grafana.example.org/ and https://git.example.org/gameday/blob/main/
    dashboard_base: ${GAMEDAY_DASHBOARD_BASE}
    runbook_base: ${GAMEDAY_RUNBOOK_BASE}

rule_files:
  - recording/*.rules.yml
  - ../alerts/*.rules.yml

scrape_configs:
  # Every node and the orchestrator. The target files say `job` (the system's name, or gameday), and `node` for a node.
  - job_name: targets
    file_sd_configs:
      - files: [targets/*.json]
        refresh_interval: 1s
    # A manifest says where the metrics are: they are read as such whatever Content-Type the page has.
    fallback_scrape_protocol: PrometheusText0.0.4
    # Samples get the time of the scrape, not a node's own timestamp, so that the series of a dead node go stale.
    honor_timestamps: false
    # Buckets of histograms that are exported in both forms are there for the rules that read them.
    scrape_native_histograms: true
    always_scrape_classic_histograms: true

storage:
  tsdb:
    # The last push of one k6 process of a chain may arrive after the first push of the next.
    out_of_order_time_window: 1m
  exemplars:
    max_exemplars: 10000
