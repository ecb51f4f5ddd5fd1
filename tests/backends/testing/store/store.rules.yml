groups:
  - name: store
    rules:
      - alert: WorkerDead
        expr: store_workers < 1
        labels: { severity: critical }
        annotations: { summary: A node has no worker }
