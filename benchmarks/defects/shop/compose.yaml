# The shop of every defect. The runner writes `.env`, which chooses the programs and the store.
# The images are empty: the containers run the programs of this machine.
x-machine: &machine
  image: gameday-defects/shop
  init: true
  volumes: ["/usr:/usr:ro", "${PROGRAMS}:/app:ro", "./postgres:/postgres:ro"]

x-own: &own
  <<: *machine
  restart: unless-stopped
  mem_limit: 512m
  environment: { FIXED: "${FIXED}", QUEUE: "${QUEUE}", PYTHONPATH: /app/python/packages }
  depends_on: ["${STORE}"]

services:
  api:
    <<: *own
    command: ${API}
    ports: ["127.0.0.1:8080:3000"]
  worker:
    <<: *own
    profiles: [worker]
    command: ${WORKER}
  redis:
    <<: *machine
    image: gameday-defects/redis
    profiles: [redis]
    command: [redis-server, --protected-mode, "no", --save, ""]
    expose: ["6379"]
  postgres:
    <<: *machine
    image: gameday-defects/postgres
    profiles: [postgres]
    user: postgres
    command: [sh, /postgres/start]
    expose: ["5432"]
  nats:
    <<: *machine
    image: gameday-defects/nats
    profiles: [nats]
    command: [/app/nats-server]
    expose: ["4222"]
  prometheus:
    image: prom/prometheus
    volumes: ["./monitoring:/etc/prometheus"]
