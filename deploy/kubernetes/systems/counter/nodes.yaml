apiVersion: apps/v1
kind: StatefulSet
metadata: { name: counter }
spec:
  serviceName: counter
  replicas: 3
  selector: { matchLabels: { app.kubernetes.io/name: counter } }
  template:
    metadata: { labels: { app.kubernetes.io/name: counter } }
    spec:
      containers:
        - name: main
          image: gameday
          command: [node, orchestrator/backends/kubernetes/pods/node_main.ts, counter]
          ports: [{ name: http, containerPort: 7100 }]
          readinessProbe: { httpGet: { path: /ready, port: http }, periodSeconds: 2 }
          resources: { requests: { cpu: 100m, memory: 128Mi }, limits: { memory: 512Mi } }
---
apiVersion: v1
kind: Service
metadata: { name: counter, labels: { app.kubernetes.io/name: counter, gameday/role: node } }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: counter }
  ports: [{ name: http, port: 7100 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: counter }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app.kubernetes.io/name: counter } }
