# Two images, built from the root of the repository:
#   --target nodes       the nodes of all four systems, for Compose
#   --target kubernetes  everything that Gameday runs on Kubernetes: nodes, load and Prometheus (the default)
# Each container says which program it runs. The versions are those of tools/; dev/checks/kubernetes/images.test.ts compares them.
ARG NODE_VERSION=26.15.1
ARG K6_VERSION=1.2.3
ARG PROMETHEUS_VERSION=3.15.0

FROM grafana/k6:${K6_VERSION} AS k6
FROM prom/prometheus:v${PROMETHEUS_VERSION} AS prometheus

FROM node:${NODE_VERSION}-bookworm-slim AS packages
WORKDIR /gameday
COPY package.json package-lock.json .npmrc ./
COPY bin/package.json bin/
COPY tools/rocksdb/ tools/rocksdb/
# For a registry of one's own: --secret id=npmrc,src=FILE. `docker compose build` takes the secret from NPMRC.
RUN --mount=type=secret,id=npmrc,target=/root/.npmrc \
    npm ci --omit=dev --ignore-scripts && \
    cd tools/rocksdb && npm ci --ignore-scripts

FROM node:${NODE_VERSION}-bookworm-slim AS nodes
ENV NODE_ENV=production \
    NODE_OPTIONS=--no-warnings \
    GAMEDAY_ROCKSDB=/gameday/tools/rocksdb/node_modules/rocksdb-native
WORKDIR /gameday
COPY --from=packages /gameday/node_modules node_modules/
COPY --from=packages /gameday/tools/rocksdb/node_modules tools/rocksdb/node_modules/
COPY package.json ./
COPY api/ api/
COPY basics/ basics/
COPY services/ services/
# Volumes take their owner from here.
RUN mkdir /data /shared && chown node:node /data /shared
USER node

FROM node:${NODE_VERSION}-bookworm-slim AS kubernetes
# procps has `kill`. Prometheus needs the certificates for --remote-write.
RUN apt-get update && apt-get install --yes --no-install-recommends ca-certificates procps && rm -rf /var/lib/apt/lists/*
COPY --from=k6 /usr/bin/k6 /usr/local/bin/
COPY --from=prometheus /bin/prometheus /usr/local/bin/
ENV NODE_ENV=production \
    NODE_OPTIONS=--no-warnings \
    GAMEDAY_ROCKSDB=/gameday/tools/rocksdb/node_modules/rocksdb-native
WORKDIR /gameday
COPY --from=packages /gameday/node_modules node_modules/
COPY --from=packages /gameday/tools/rocksdb/node_modules tools/rocksdb/node_modules/
COPY package.json ./
COPY tools/ tools/
COPY api/ api/
COPY basics/ basics/
COPY services/ services/
COPY checkers/ checkers/
COPY orchestrator/ orchestrator/
COPY simulator/ simulator/
COPY loadtests/ loadtests/
COPY alerts/ alerts/
COPY prometheus/ prometheus/
COPY scenarios/ scenarios/
# By number: only then can the kubelet tell that it is not root.
USER 1000:1000
ENTRYPOINT []
