# The OpenTelemetry collector (contrib) between the nodes and a trace store. docs/reference/metrics.md explains it.
receivers:
  otlp:
    protocols:
      http: { endpoint: "${env:COLLECTOR_ADDRESS:-127.0.0.1:4318}" }

processors:
  memory_limiter: { check_interval: 1s, limit_mib: 400 }
  tail_sampling:
    # A request has 5 s, and nodes export every second.
    decision_wait: 7s
    # Spans that come later, such as those of a follower that was cut off, follow the decision.
    decision_cache: { sampled_cache_size: 100000, non_sampled_cache_size: 100000 }
    policies:
      - { name: errors, type: status_code, status_code: { status_codes: [ERROR] } }
      - { name: slow, type: latency, latency: { threshold_ms: 100 } }
      - { name: rest, type: probabilistic, probabilistic: { sampling_percentage: 1 } }
  batch: {}

connectors:
  spanmetrics:
    metrics_flush_interval: 1s
    metrics_expiration: 5m
    # Further span names are counted together.
    aggregation_cardinality_limit: 200
    histogram:
      unit: s
      explicit: { buckets: [1ms, 2500us, 5ms, 10ms, 25ms, 50ms, 100ms, 250ms, 500ms, 1s, 2500ms, 5s] }

exporters:
  file:
    path: ${env:TRACES_FILE:-traces.jsonl}
    rotation: { max_megabytes: 100, max_backups: 2 }
  # Jaeger, Tempo, or anything else that takes OTLP/HTTP.
  otlphttp:
    endpoint: ${env:TRACE_STORE_URL:-http://127.0.0.1:4319}
  prometheus:
    endpoint: ${env:SPAN_METRICS_ADDRESS:-127.0.0.1:8889}

service:
  telemetry:
    metrics: { level: none }
  pipelines:
    # Before the tail sampling, which keeps far more slow traces than fast ones.
    traces/all: { receivers: [otlp], processors: [memory_limiter], exporters: [spanmetrics] }
    traces/kept: { receivers: [otlp], processors: [memory_limiter, tail_sampling, batch], exporters: [file, otlphttp] }
    metrics: { receivers: [spanmetrics], exporters: [prometheus] }
