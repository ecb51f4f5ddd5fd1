groups:
  - name: shop
    rules:
      - alert: InstanceDown
        expr: up == 0
        for: 1m
      - alert: HighErrorRate
        expr: sum(rate(http_requests_total{status=~"5.."}[5m])) / sum(rate(http_requests_total[5m])) > 0.05
        for: 5m
