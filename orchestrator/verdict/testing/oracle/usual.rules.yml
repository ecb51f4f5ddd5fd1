# Alerts in the shapes that teams usually write. stretch_oracle.long.test.ts compares their verdicts with Prometheus.
groups:
  - name: shop
    rules:
      - record: shop:errors:ratio5m
        expr: sum(rate(http_requests_total{code=~"5.."}[5m])) / sum(rate(http_requests_total[5m]))
      - record: shop:errors:ratio30m
        expr: sum(rate(http_requests_total{code=~"5.."}[30m])) / sum(rate(http_requests_total[30m]))
      - alert: BudgetBurns
        expr: shop:errors:ratio5m > 0.03 and shop:errors:ratio30m > 0.03
        for: 2m
      - alert: ErrorShare
        expr: sum(rate(http_requests_total{code=~"5.."}[5m])) / sum(rate(http_requests_total[5m])) > 0.01
        for: 2m
      - alert: ErrorPercent
        expr: 100 * sum by (job) (rate(rpc_handled_total{status!="OK"}[2m])) / sum by (job) (rate(rpc_handled_total[2m])) > 5
        for: 10m
      - alert: SuccessShare
        expr: sum(rate(http_requests_total{code=~"2.."}[10m])) / sum(rate(http_requests_total[10m])) < 0.9
      - alert: ErrorRate
        expr: rate(http_requests_total{code="500"}[5m]) > 0.2
        for: 5m
      - alert: ErrorCount
        expr: increase(payment_failures_total[10m]) > 100
      - alert: AnyPanic
        expr: increase(panics_total[5m]) > 0
      - alert: LittleTraffic
        expr: sum(rate(http_requests_total[5m])) < 2
        for: 10m
      - alert: SlowQuantile
        expr: histogram_quantile(0.95, sum by (le) (rate(request_seconds_bucket[5m]))) > 0.5
        for: 5m
      - alert: SlowMean
        expr: rate(request_seconds_sum[5m]) / rate(request_seconds_count[5m]) > 0.7
        for: 5m
      - alert: BusyProcessor
        expr: rate(process_cpu_seconds_total[1m]) > 0.8
        for: 15m
      - alert: InstanceDown
        expr: up == 0
        for: 5m
      - alert: JobMissing
        expr: absent(up{job="shop"} == 1)
        for: 1m
      - alert: LongQueue
        expr: queue_length > 100
        for: 10m
      - alert: LongQueueOnAverage
        expr: avg_over_time(queue_length[10m]) > 100
      - alert: PoolFull
        expr: max_over_time(pool_used[5m]) / pool_size > 0.9
        for: 1m
      - alert: LittleMemory
        expr: memory_available_bytes / memory_total_bytes < 0.1
        for: 2m
      - alert: DiskFills
        expr: predict_linear(disk_free_bytes[30m], 4 * 3600) < 0
        for: 10m
      - alert: CrashLoop
        expr: changes(process_start_time_seconds[15m]) > 2
      - alert: StaleSync
        expr: time() - last_sync_timestamp_seconds > 900
        for: 5m
