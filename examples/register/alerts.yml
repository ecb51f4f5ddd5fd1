groups:
  - name: register
    rules:
      - alert: InstanceDown
        expr: up{job="register"} == 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: A node has not answered for five minutes.
