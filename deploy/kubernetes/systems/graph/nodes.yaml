apiVersion: apps/v1
kind: StatefulSet
metadata: { name: graph }
spec:
  serviceName: graph
  replicas: 3
  selector: { matchLabels: { app.kubernetes.io/name: graph } }
  template:
    metadata: { labels: { app.kubernetes.io/name: graph } }
    spec:
      containers:
        - name: main
          image: gameday
          command: [node, orchestrator/backends/kubernetes/pods/node_main.ts, graph]
          ports: [{ name: http, containerPort: 3001 }]
          readinessProbe: { httpGet: { path: /ready, port: http }, periodSeconds: 2 }
          resources: { requests: { cpu: 100m, memory: 128Mi }, limits: { memory: 512Mi } }
---
apiVersion: v1
kind: Service
metadata: { name: graph, labels: { app.kubernetes.io/name: graph, gameday/role: node } }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: graph }
  ports: [{ name: http, port: 3001 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: graph }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app.kubernetes.io/name: graph } }
