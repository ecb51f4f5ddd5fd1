# Starts Prometheus with the targets and rules of the systems that run. Those of the others would only say that they are missing.
set -eu
mkdir -p /tmp/targets /tmp/alerts /tmp/recording

# watch_system SYSTEM PORT HOST...
watch_system() {
  system=$1 port=$2 node=0
  shift 2
  timeout 5 wget -q -Y off -O /dev/null "http://$1:$port/health" 2>/dev/null || return 0
  find /gameday/alerts -maxdepth 1 -name "$system*.rules.yml" -exec ln -sf {} /tmp/alerts/ \;
  find /gameday/prometheus/recording -name "$system*.rules.yml" -exec ln -sf {} /tmp/recording/ \;
  for host; do
    echo "- { targets: ['$host:$port'], labels: { job: $system, node: '$node' } }"
    node=$((node + 1))
  done >"/tmp/targets/$system.yml"
}

watch_system kv 8080 kv-0 kv-1 kv-2 &
watch_system counter 7100 counter-0 counter-1 counter-2 &
watch_system graph 3001 loom-node-1 loom-node-2 loom-node-3 &
watch_system avalanche 8090 avalanche-0 avalanche-1 avalanche-2 avalanche-3 avalanche-4 &
wait
[ ! -e /tmp/targets/graph.yml ] || echo "- { targets: ['gun-relay:8765'], labels: { job: relay } }" >/tmp/targets/relay.yml

exec prometheus --config.file=/gameday/deploy/prometheus/prometheus.yml --storage.tsdb.path=/prometheus \
  --storage.tsdb.retention.size=5GB --web.enable-remote-write-receiver --enable-feature=exemplar-storage
