groups:
  - name: orders
    rules:
      - alert: OrdersDown
        expr: up{job="orders"} == 0
        for: 1m
        labels: { severity: page }
        annotations: { summary: The orders service is down. }
      - alert: OrdersFailing
        expr: |
          sum(rate(http_server_requests_seconds_count{status=~"5.."}[5m]))
            / sum(rate(http_server_requests_seconds_count[5m])) > 0.05
        for: 5m
        labels: { severity: page }
        annotations: { summary: More than 5 % of the requests fail. }
