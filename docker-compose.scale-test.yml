# The four systems in containers, with what watches them. deploy/README.md explains it.
#
#   docker compose -f docker-compose.scale-test.yml --profile kv up --build
#
# Profiles: kv, counter, graph, avalanche, all. Versions and sizes are in .env. Ports are published on this machine's loopback only.
name: gameday

x-confined: &confined
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 512m

x-checks: &checks { interval: 5s, timeout: 5s, retries: 24 }

x-node: &node
  <<: *confined
  image: gameday-node:${GAMEDAY_IMAGE_TAG}
  pull_policy: never
  depends_on: &after_build { image: { condition: service_completed_successfully } }
  networks: { clients, loom-network }
  stop_grace_period: 10s
  healthcheck:
    <<: *checks
    test:
      - CMD
      - node
      - --eval
      - "http.get(`http://127.0.0.1:$${process.env.HEALTH_PORT}/ready`, ({ statusCode }) => process.exit(statusCode === 200 ? 0 : 1))"

x-kv: &kv
  <<: *node
  profiles: [kv, all]
  environment: &kv_environment
    OTEL_EXPORTER_OTLP_ENDPOINT: ${OTLP_ENDPOINT}
    OTEL_TRACES_SAMPLER_ARG: ${TRACE_RATIO}
    HEALTH_PORT: 8080
    STRESS_NODE_PORT: 8080
    STRESS_NODE_HOST: 0.0.0.0
    STRESS_NODE_PEERS: 0@kv-0.peer:8080/9080,1@kv-1.peer:8080/9080,2@kv-2.peer:8080/9080
    STRESS_NODE_BASE_DIR: /shared
    STRESS_NODE_DATA_DIR: /data
  command: [node, services/kv/main.ts]

x-counter: &counter
  <<: *node
  profiles: [counter, all]
  depends_on: { <<: *after_build, nats: { condition: service_healthy } }
  environment: &counter_environment
    OTEL_EXPORTER_OTLP_ENDPOINT: ${OTLP_ENDPOINT}
    OTEL_TRACES_SAMPLER_ARG: ${TRACE_RATIO}
    HEALTH_PORT: 7100
    COUNTER_NODE_PORT: 7100
    COUNTER_NODE_HOST: 0.0.0.0
    COUNTER_NODE_DATA_DIR: /data
    NATS_URL: nats.peer:4222
  command: [node, services/counter/main.ts]

x-graph: &graph
  <<: *node
  profiles: [graph, all]
  depends_on: { <<: *after_build, gun-relay: { condition: service_healthy } }
  environment: &graph_environment
    OTEL_EXPORTER_OTLP_ENDPOINT: ${OTLP_ENDPOINT}
    OTEL_TRACES_SAMPLER_ARG: ${TRACE_RATIO}
    HEALTH_PORT: 3001
    PORT: 3001
    GRAPH_NODE_HOST: 0.0.0.0
    GRAPH_NODE_DATA_DIR: /data
    GUN_PEERS: http://gun-relay.peer:8765/gun
    GUN_TOKEN: ${GUN_TOKEN}
  command: [node, services/graph/main.ts]

x-avalanche: &avalanche
  <<: *node
  profiles: [avalanche, all]
  mem_limit: 4g
  environment: &avalanche_environment
    OTEL_EXPORTER_OTLP_ENDPOINT: ${OTLP_ENDPOINT}
    OTEL_TRACES_SAMPLER_ARG: ${TRACE_RATIO}
    HEALTH_PORT: 8090
    AVALANCHE_NODE_PORT: 8090
    AVALANCHE_NODE_HOST: 0.0.0.0
    AVALANCHE_NODE_HOST_NODES: ${AVALANCHE_NODES_PER_PROCESS}
    AVALANCHE_NODE_PEERS: avalanche-0.peer:9090,avalanche-1.peer:9090,avalanche-2.peer:9090,avalanche-3.peer:9090,avalanche-4.peer:9090
    AVALANCHE_NODE_DATA_DIR: /data
    AVALANCHE_NODE_SHARED_DIR: /shared
  command: [node, services/avalanche/main.ts]

# `gameday run --backend compose` leaves out the services with this label: a run loads and watches the nodes itself.
x-observer: &observer
  <<: *confined
  profiles: [kv, counter, graph, avalanche, all]
  networks: [clients]
  labels: &observer_labels { gameday.observer: "true" }

x-k6: &k6
  <<: *observer
  image: grafana/k6:${K6_VERSION}
  # Idempotency keys are made of the id, so each start needs its own.
  entrypoint: [sh, -c, 'GAMEDAY_LOAD=$$(echo "$$GAMEDAY_LOAD" | sed s/STARTED/$$(date +%s)/) exec k6 "$$@"', k6]
  mem_limit: 2g
  depends_on: { prometheus: { condition: service_healthy } }
  volumes: ["./loadtests:/loadtests:ro", "load:/load:ro"]
  environment: &k6_environment
    K6_OUT: experimental-prometheus-rw
    K6_PROMETHEUS_RW_SERVER_URL: http://prometheus:9090/api/v1/write
    K6_PROMETHEUS_RW_TREND_AS_NATIVE_HISTOGRAM: "true"
    K6_FEATURES: native-histograms # the same for k6 2.1 and later
    K6_PROMETHEUS_RW_STALE_MARKERS: "true"
    K6_PROMETHEUS_RW_PUSH_INTERVAL: 1s
    K6_NO_USAGE_REPORT: "true"

services:
  # Builds the image of all nodes, once, and ends.
  image:
    <<: *observer
    image: gameday-node:${GAMEDAY_IMAGE_TAG}
    build:
      context: .
      dockerfile: deploy/Dockerfile
      target: nodes
      args: { NODE_VERSION: "${NODE_VERSION}" }
      network: host
      secrets: [npmrc]
    command: [node, --version]

  kv-0:
    <<: *kv
    environment: { <<: *kv_environment, STRESS_NODE_NODE_ID: 0, STRESS_NODE_ADVERTISE_HOST: kv-0.peer }
    networks: { clients, loom-network: { aliases: [kv-0.peer] } }
    ports: ["127.0.0.1:8080:8080"]
    volumes: ["kv-0:/data", "kv-shared:/shared"]
    labels: { gameday.system: kv, gameday.node: "0" }

  kv-1:
    <<: *kv
    environment: { <<: *kv_environment, STRESS_NODE_NODE_ID: 1, STRESS_NODE_ADVERTISE_HOST: kv-1.peer }
    networks: { clients, loom-network: { aliases: [kv-1.peer] } }
    ports: ["127.0.0.1:8081:8080"]
    volumes: ["kv-1:/data", "kv-shared:/shared"]
    labels: { gameday.system: kv, gameday.node: "1" }

  kv-2:
    <<: *kv
    environment: { <<: *kv_environment, STRESS_NODE_NODE_ID: 2, STRESS_NODE_ADVERTISE_HOST: kv-2.peer }
    networks: { clients, loom-network: { aliases: [kv-2.peer] } }
    ports: ["127.0.0.1:8082:8080"]
    volumes: ["kv-2:/data", "kv-shared:/shared"]
    labels: { gameday.system: kv, gameday.node: "2" }

  counter-0:
    <<: *counter
    environment: { <<: *counter_environment, COUNTER_NODE_NODE_ID: 0 }
    ports: ["127.0.0.1:7100:7100"]
    volumes: ["counter-0:/data"]
    labels: { gameday.system: counter, gameday.node: "0" }

  counter-1:
    <<: *counter
    environment: { <<: *counter_environment, COUNTER_NODE_NODE_ID: 1 }
    ports: ["127.0.0.1:7101:7100"]
    volumes: ["counter-1:/data"]
    labels: { gameday.system: counter, gameday.node: "1" }

  counter-2:
    <<: *counter
    environment: { <<: *counter_environment, COUNTER_NODE_NODE_ID: 2 }
    ports: ["127.0.0.1:7102:7100"]
    volumes: ["counter-2:/data"]
    labels: { gameday.system: counter, gameday.node: "2" }

  nats:
    image: nats:${NATS_VERSION}-alpine
    profiles: [counter, all]
    networks: { clients, loom-network: { aliases: [nats.peer] } }
    ports: ["127.0.0.1:8222:8222", "127.0.0.1:4222:4222"]
    labels: { gameday.system: counter, gameday.backing: "0" }
    command: [--config, /etc/nats/gameday.conf]
    configs: [{ source: nats, target: /etc/nats/gameday.conf }]
    volumes: ["nats:/data"]
    healthcheck: { <<: *checks, test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:8222/healthz"] }
    mem_limit: 512m

  loom-node-1:
    <<: *graph
    container_name: loom-node-1
    environment: { <<: *graph_environment, NODE_ID: node-1 }
    ports: ["127.0.0.1:3001:3001"]
    volumes: ["loom-node-1:/data"]
    labels: { gameday.system: graph, gameday.node: "0" }

  loom-node-2:
    <<: *graph
    container_name: loom-node-2
    environment: { <<: *graph_environment, NODE_ID: node-2 }
    ports: ["127.0.0.1:3002:3001"]
    volumes: ["loom-node-2:/data"]
    labels: { gameday.system: graph, gameday.node: "1" }

  loom-node-3:
    <<: *graph
    container_name: loom-node-3
    environment: { <<: *graph_environment, NODE_ID: node-3 }
    ports: ["127.0.0.1:3003:3001"]
    volumes: ["loom-node-3:/data"]
    labels: { gameday.system: graph, gameday.node: "2" }

  gun-relay:
    <<: *node
    container_name: gun-relay
    profiles: [graph, all]
    environment: { HEALTH_PORT: 8765, GRAPH_RELAY_HOST: 0.0.0.0, GUN_TOKEN: "${GUN_TOKEN}" }
    command: [node, services/graph/relay/main.ts]
    networks: { clients, loom-network: { aliases: [gun-relay.peer] } }
    ports: ["127.0.0.1:8765:8765"]
    labels: { gameday.system: graph, gameday.backing: "0" }

  avalanche-0:
    <<: *avalanche
    environment: { <<: *avalanche_environment, AVALANCHE_NODE_PROCESS: 0 }
    networks: { clients, loom-network: { aliases: [avalanche-0.peer] } }
    ports: ["127.0.0.1:8090:8090"]
    volumes: ["avalanche-0:/data", "avalanche-shared:/shared"]
    labels: { gameday.system: avalanche, gameday.node: "0" }

  avalanche-1:
    <<: *avalanche
    environment: { <<: *avalanche_environment, AVALANCHE_NODE_PROCESS: 1 }
    networks: { clients, loom-network: { aliases: [avalanche-1.peer] } }
    ports: ["127.0.0.1:8091:8090"]
    volumes: ["avalanche-1:/data", "avalanche-shared:/shared"]
    labels: { gameday.system: avalanche, gameday.node: "1" }

  avalanche-2:
    <<: *avalanche
    environment: { <<: *avalanche_environment, AVALANCHE_NODE_PROCESS: 2 }
    networks: { clients, loom-network: { aliases: [avalanche-2.peer] } }
    ports: ["127.0.0.1:8092:8090"]
    volumes: ["avalanche-2:/data", "avalanche-shared:/shared"]
    labels: { gameday.system: avalanche, gameday.node: "2" }

  avalanche-3:
    <<: *avalanche
    environment: { <<: *avalanche_environment, AVALANCHE_NODE_PROCESS: 3 }
    networks: { clients, loom-network: { aliases: [avalanche-3.peer] } }
    ports: ["127.0.0.1:8093:8090"]
    volumes: ["avalanche-3:/data", "avalanche-shared:/shared"]
    labels: { gameday.system: avalanche, gameday.node: "3" }

  avalanche-4:
    <<: *avalanche
    environment: { <<: *avalanche_environment, AVALANCHE_NODE_PROCESS: 4 }
    networks: { clients, loom-network: { aliases: [avalanche-4.peer] } }
    ports: ["127.0.0.1:8094:8090"]
    volumes: ["avalanche-4:/data", "avalanche-shared:/shared"]
    labels: { gameday.system: avalanche, gameday.node: "4" }

  k6-kv:
    <<: *k6
    profiles: [kv, all]
    command: [run, --quiet, /loadtests/kv/steady.ts]
    environment:
      <<: *k6_environment
      GAMEDAY_LOAD: >-
        {"runId": "kv-STARTED", "seed": 1, "profile": "steady", "ratePerSecond": ${LOAD_RATE}, "durationSeconds": ${LOAD_SECONDS}, "history": false,
        "targets": ["http://kv-0:8080", "http://kv-1:8080", "http://kv-2:8080"]}

  k6-counter:
    <<: *k6
    profiles: [counter, all]
    command: [run, --quiet, /loadtests/counter/steady.ts]
    environment:
      <<: *k6_environment
      GAMEDAY_LOAD: >-
        {"runId": "counter-STARTED", "seed": 1, "profile": "steady", "ratePerSecond": ${LOAD_RATE}, "durationSeconds": ${LOAD_SECONDS}, "history": false,
        "targets": ["http://counter-0:7100", "http://counter-1:7100", "http://counter-2:7100"]}

  k6-graph:
    <<: *k6
    profiles: [graph, all]
    command: [run, --quiet, /loadtests/graph/steady.ts]
    environment:
      <<: *k6_environment
      GAMEDAY_LOAD: >-
        {"runId": "graph-STARTED", "seed": 1, "profile": "steady", "ratePerSecond": ${LOAD_RATE}, "durationSeconds": ${LOAD_SECONDS}, "history": false,
        "targets": ["http://loom-node-1:3001", "http://loom-node-2:3001", "http://loom-node-3:3001"]}

  k6-avalanche:
    <<: *k6
    profiles: [avalanche, all]
    command: [run, --quiet, /loadtests/avalanche/transactions.ts]
    depends_on: { prometheus: { condition: service_healthy }, signer: { condition: service_completed_successfully } }
    environment:
      <<: *k6_environment
      AVALANCHE_INPUTS: /load/inputs-1.ndjson
      AVALANCHE_TRANSACTIONS: /load/transactions-1.ndjson
      GAMEDAY_LOAD: >-
        {"runId": "avalanche-STARTED", "seed": 1, "profile": "steady", "ratePerSecond": ${LOAD_RATE}, "durationSeconds": ${LOAD_SECONDS}, "history": false,
        "targets": ["http://avalanche-0:8090", "http://avalanche-1:8090", "http://avalanche-2:8090", "http://avalanche-3:8090", "http://avalanche-4:8090"]}

  # k6 cannot sign with ML-DSA.
  signer:
    <<: *node
    profiles: [avalanche, all]
    labels: *observer_labels
    healthcheck: { disable: true }
    mem_limit: 2g
    volumes: ["load:/data"]
    command:
      - sh
      - -c
      - node services/avalanche/load_program.ts --load '{"operations":'$$((${LOAD_RATE} * ${LOAD_SECONDS} + 1))',"seed":1,"directory":"/data"}'

  prometheus:
    <<: *observer
    image: prom/prometheus:v${PROMETHEUS_VERSION}
    entrypoint: [sh, /gameday/deploy/prometheus/start.sh]
    depends_on:
      kv-0: &if_started { condition: service_healthy, required: false }
      counter-0: *if_started
      loom-node-1: *if_started
      avalanche-0: *if_started
    ports: ["127.0.0.1:9090:9090"]
    mem_limit: 1g
    volumes:
      - ./deploy/prometheus:/gameday/deploy/prometheus:ro
      - ./alerts:/gameday/alerts:ro
      - ./prometheus:/gameday/prometheus:ro
      - prometheus:/prometheus
    healthcheck: { <<: *checks, test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:9090/-/ready"] }

  alertmanager:
    <<: *observer
    image: prom/alertmanager:v${ALERTMANAGER_VERSION}
    command: [--config.file=/etc/alertmanager/alertmanager.yml, --storage.path=/alertmanager, --cluster.listen-address=]
    ports: ["127.0.0.1:9093:9093"]
    volumes: ["./alerts/alertmanager.yml:/etc/alertmanager/alertmanager.yml:ro", "alertmanager:/alertmanager"]
    healthcheck: { <<: *checks, test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:9093/-/ready"] }

  # Its image has no program that could check its health; Prometheus has `up{job="collector"}`.
  collector:
    <<: *observer
    image: otel/opentelemetry-collector-contrib:${COLLECTOR_VERSION}
    command: [--config=/otel/collector.yaml]
    depends_on: { jaeger: { condition: service_healthy } }
    environment:
      COLLECTOR_ADDRESS: 0.0.0.0:4318
      SPAN_METRICS_ADDRESS: 0.0.0.0:8889
      TRACE_STORE_URL: http://jaeger:4318
      TRACES_FILE: /traces/traces.jsonl
    volumes: ["./otel:/otel:ro", "traces:/traces"]

  jaeger:
    <<: *observer
    image: jaegertracing/jaeger:${JAEGER_VERSION}
    command: [--config=/otel/jaeger.yaml]
    environment:
      { JAEGER_ADDRESS: "0.0.0.0:16686", JAEGER_OTLP_ADDRESS: "0.0.0.0:4318", OTEL_TRACES_SAMPLER: always_off }
    ports: ["127.0.0.1:16686:16686"]
    # A new volume takes its permissions from where it is first mounted, and the collector's image has no writable folder.
    volumes: ["./otel:/otel:ro", "traces:/var/tmp"]
    healthcheck: { <<: *checks, test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:16686/api/services"] }

  grafana:
    <<: *observer
    image: grafana/grafana:${GRAFANA_VERSION}
    mem_limit: 1g
    environment:
      PROMETHEUS_URL: http://prometheus:9090
      JAEGER_URL: http://jaeger:16686
      GAMEDAY_DASHBOARDS: /dashboards
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /dashboards/overview.json
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      # Viewers may not open traces in Explore.
      GF_AUTH_ANONYMOUS_ORG_ROLE: Editor
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_AUTH_BASIC_ENABLED: "false"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      # Grafana would replace its Prometheus plugin at the start. That fails on a read-only root, and leaves no data source.
      GF_PLUGINS_PREINSTALL_DISABLED: "true"
    ports: ["127.0.0.1:3000:3000"]
    volumes:
      - ./grafana/provisioning:/etc/grafana/provisioning:ro
      - ./grafana/dashboards:/dashboards:ro
      - grafana:/var/lib/grafana
    healthcheck: { <<: *checks, test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:3000/api/health"] }

networks:
  # Names ending in .peer exist here only. So a node that is taken off it is cut off from the others, and clients still reach it.
  loom-network: { name: loom-network }
  clients:

configs:
  nats:
    # A message is on the disk before it is acknowledged.
    content: |
      http: 0.0.0.0:8222
      jetstream { store_dir: /data, sync_interval: always }

secrets:
  npmrc: { file: "${NPMRC}" }

volumes:
  kv-0:
  kv-1:
  kv-2:
  kv-shared:
  counter-0:
  counter-1:
  counter-2:
  nats:
  loom-node-1:
  loom-node-2:
  loom-node-3:
  avalanche-0:
  avalanche-1:
  avalanche-2:
  avalanche-3:
  avalanche-4:
  avalanche-shared:
  load:
  prometheus:
  alertmanager:
  traces:
  grafana:
