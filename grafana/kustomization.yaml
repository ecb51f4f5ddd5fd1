# The dashboards as ConfigMaps, with the label that Grafana's sidecar looks for. Apply them with --server-side: they are large.
# The sidecar writes all ConfigMaps into one folder, so each key starts with gameday-.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
generatorOptions: { disableNameSuffixHash: true, labels: { grafana_dashboard: "1" } }
configMapGenerator:
  - { name: dashboard-avalanche, files: [gameday-avalanche.json=dashboards/avalanche.json] }
  - { name: dashboard-cluster, files: [gameday-cluster.json=dashboards/cluster.json] }
  - { name: dashboard-counter, files: [gameday-counter.json=dashboards/counter.json] }
  - { name: dashboard-faults, files: [gameday-faults.json=dashboards/faults.json] }
  - { name: dashboard-graph, files: [gameday-graph.json=dashboards/graph.json] }
  - { name: dashboard-kv, files: [gameday-kv.json=dashboards/kv.json] }
  - { name: dashboard-overview, files: [gameday-overview.json=dashboards/overview.json] }
  - { name: dashboard-regression, files: [gameday-regression.json=dashboards/regression.json] }
  - { name: dashboard-relay, files: [gameday-relay.json=dashboards/relay.json] }
  - { name: dashboard-requests, files: [gameday-requests.json=dashboards/requests.json] }
  - { name: dashboard-soak, files: [gameday-soak.json=dashboards/soak.json] }
  - { name: dashboard-traces, files: [gameday-traces.json=dashboards/traces.json] }
