groups:
  - name: backed
    rules:
      - alert: DatabaseAway
        expr: api_database_up == 0
        labels: { severity: critical }
        annotations: { summary: The API does not reach its database., drill: drills/db-away }
