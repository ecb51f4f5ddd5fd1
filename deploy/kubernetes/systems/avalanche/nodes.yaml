apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: avalanche
  # Every pod stores every transaction. A run makes the volumes large enough for its load.
  annotations: { gameday/bytes-per-operation: "11827" }
spec:
  serviceName: avalanche
  replicas: 4
  selector: { matchLabels: { app.kubernetes.io/name: avalanche } }
  template:
    metadata: { labels: { app.kubernetes.io/name: avalanche } }
    spec:
      containers:
        - name: main
          image: gameday
          command: [node, orchestrator/backends/kubernetes/pods/node_main.ts, avalanche]
          ports: [{ name: http, containerPort: 8090 }, { name: peer, containerPort: 9090 }]
          readinessProbe: { httpGet: { path: /ready, port: http }, periodSeconds: 2 }
          resources: { requests: { cpu: 100m, memory: 256Mi }, limits: { memory: 4Gi } }
---
apiVersion: v1
kind: Service
metadata: { name: avalanche, labels: { app.kubernetes.io/name: avalanche, gameday/role: node } }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: avalanche }
  ports: [{ name: http, port: 8090 }, { name: peer, port: 9090 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: avalanche }
spec:
  maxUnavailable: 10%
  selector: { matchLabels: { app.kubernetes.io/name: avalanche } }
