groups:
  - name: flags
    rules:
      - alert: FlagsSlow
        expr: histogram_quantile(0.99, sum by (le) (rate(http_request_duration_seconds_bucket[5m]))) > 0.25
        for: 10m
        labels: { severity: ticket }
        annotations: { summary: The slowest 1 % of the requests take over 250 ms. }
