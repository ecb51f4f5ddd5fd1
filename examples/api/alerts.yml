groups:
  - name: api
    rules:
      - alert: InstanceDown
        expr: up{job="api"} == 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: An instance of the API has been down for five minutes.
