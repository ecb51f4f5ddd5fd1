apiVersion: apps/v1
kind: StatefulSet
metadata: { name: kv }
spec:
  serviceName: kv
  replicas: 3
  selector: { matchLabels: { app.kubernetes.io/name: kv } }
  template:
    metadata: { labels: { app.kubernetes.io/name: kv } }
    spec:
      containers:
        - name: main
          image: gameday
          command: [node, orchestrator/backends/kubernetes/pods/node_main.ts, kv]
          ports: [{ name: http, containerPort: 8080 }, { name: peer, containerPort: 9080 }]
          readinessProbe: { httpGet: { path: /ready, port: http }, periodSeconds: 2 }
          resources: { requests: { cpu: 100m, memory: 128Mi }, limits: { memory: 512Mi } }
---
apiVersion: v1
kind: Service
metadata: { name: kv, labels: { app.kubernetes.io/name: kv, gameday/role: node } }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: kv }
  ports: [{ name: http, port: 8080 }, { name: peer, port: 9080 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: kv }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app.kubernetes.io/name: kv } }
