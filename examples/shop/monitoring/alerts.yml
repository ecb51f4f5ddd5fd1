groups:
  - name: shop
    rules:
      - alert: InstanceDown
        expr: up{job="api"} == 0
        for: 1m
        annotations: { summary: A replica of the API is down. }

      - alert: SlowRequests
        expr: histogram_quantile(0.95, sum by (le) (rate(http_request_duration_seconds_bucket[5m]))) > 0.3
        for: 5m
        annotations: { summary: One request in twenty takes more than 300 ms. }

      - alert: DatabaseErrors
        expr: sum(rate(shop_database_errors_total[5m])) > 0.1
        for: 2m
        annotations: { summary: Queries to PostgreSQL fail. }
