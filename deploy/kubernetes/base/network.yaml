# Nodes reach each other and the cluster's DNS, and nothing else. They have no passwords, so only clients and Prometheus reach them.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: nodes }
spec:
  podSelector: { matchLabels: { gameday/role: node } }
  policyTypes: [Ingress, Egress]
  ingress:
    - from: [{ podSelector: { matchLabels: { gameday/role: node } } }]
    - from:
        - podSelector: { matchLabels: { gameday/role: load } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
  egress:
    - to: [{ podSelector: { matchLabels: { gameday/role: node } } }]
    # Any address: some clusters answer from a cache on each machine.
    - ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
