# Jaeger 2 as the trace store behind the collector. It keeps the last traces in memory.
receivers:
  otlp:
    protocols:
      http: { endpoint: "${env:JAEGER_OTLP_ADDRESS:-127.0.0.1:4319}" }

exporters:
  jaeger_storage_exporter: { trace_storage: recent }

extensions:
  jaeger_storage:
    backends:
      recent: { memory: { max_traces: 20000 } }
  jaeger_query:
    storage: { traces: recent }
    http: { endpoint: "${env:JAEGER_ADDRESS:-127.0.0.1:16686}" }
    # The gRPC port cannot be turned off, and by default listens on all interfaces.
    grpc: { endpoint: "127.0.0.1:0" }

service:
  extensions: [jaeger_storage, jaeger_query]
  telemetry:
    metrics: { level: none }
  pipelines:
    traces: { receivers: [otlp], exporters: [jaeger_storage_exporter] }
