global: { scrape_interval: 15s }
rule_files: [alerts.yml]
scrape_configs:
  - { job_name: api, static_configs: [{ targets: ["api:3000"] }] }
