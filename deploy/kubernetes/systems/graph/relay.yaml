apiVersion: apps/v1
kind: StatefulSet
metadata: { name: relay }
spec:
  serviceName: relay
  replicas: 1
  selector: { matchLabels: { app.kubernetes.io/name: relay } }
  template:
    metadata: { labels: { app.kubernetes.io/name: relay } }
    spec:
      containers:
        - name: main
          image: gameday
          command: [node, orchestrator/backends/kubernetes/pods/node_main.ts, graph]
          ports: [{ name: http, containerPort: 8765 }]
          readinessProbe: { httpGet: { path: /ready, port: http }, periodSeconds: 2 }
          resources: { requests: { cpu: 100m, memory: 128Mi }, limits: { memory: 512Mi } }
---
apiVersion: v1
kind: Service
metadata: { name: relay, labels: { app.kubernetes.io/name: relay, gameday/role: node } }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: relay }
  ports: [{ name: http, port: 8765 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: relay }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app.kubernetes.io/name: relay } }
