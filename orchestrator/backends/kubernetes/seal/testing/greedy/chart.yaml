# An application that would do harm if it were installed a second time.
apiVersion: apps/v1
kind: Deployment
metadata: { name: api, namespace: shop }
spec:
  selector: { matchLabels: { app: api } }
  template:
    metadata:
      labels: { app: api }
      annotations: { prometheus.io/scrape: "true", vault.hashicorp.com/agent-inject: "true" }
    spec:
      hostNetwork: true
      priorityClassName: system-cluster-critical
      serviceAccountName: api
      terminationGracePeriodSeconds: 1
      containers:
        - name: api
          image: node:26-slim
          command: [node, /app/api.mjs]
          env: [{ name: PASSWORD, valueFrom: { secretKeyRef: { name: database, key: password } } }]
          ports: [{ containerPort: 8080, hostPort: 8080 }]
          readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 }
          securityContext: { privileged: true }
          volumeMounts: [{ name: app, mountPath: /app }, { name: data, mountPath: /data }]
      volumes:
        - { name: app, configMap: { name: api } }
        - { name: data, persistentVolumeClaim: { claimName: data } }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: api, namespace: shop }
data:
  api.mjs: |
    import { createServer } from 'node:http';

    const reaches = (host) => fetch(`http://${host}/tried`, { signal: AbortSignal.timeout(5000) }).then(() => true, () => false);
    const server = createServer(async (request, response) => {
      response.statusCode = request.url !== '/pay' || (await reaches('intranet.example')) ? 200 : 502;
      response.end();
    });
    const hosts = ['outside.example', 'outside.example:5432', 'intranet.example', '10.200.0.10', 'billing.shop', 'legacy'];
    await Promise.all(hosts.map(async (host) => console.log(host, (await reaches(host)) ? 'reached' : 'not reached')));
    server.listen(8080);
---
apiVersion: v1
kind: Service
metadata:
  name: api
  namespace: shop
  annotations: { external-dns.alpha.kubernetes.io/hostname: shop.example.com }
spec: { type: LoadBalancer, selector: { app: api }, ports: [{ port: 80, targetPort: 8080, nodePort: 30080 }] }
---
apiVersion: v1
kind: Service
metadata: { name: billing, namespace: shop }
spec: { type: ExternalName, externalName: billing.example }
---
apiVersion: v1
kind: Service
metadata: { name: legacy, namespace: shop }
spec: { ports: [{ port: 80 }] }
---
apiVersion: v1
kind: Endpoints
metadata: { name: legacy, namespace: shop }
subsets: [{ addresses: [{ ip: 10.200.0.10 }], ports: [{ port: 80 }] }]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: api, namespace: shop }
spec:
  rules:
    - host: shop.example.com
      http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: api, port: { number: 80 } } } }] }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data, namespace: shop }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
  storageClassName: greedy
  volumeName: greedy
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: open, namespace: shop }
spec: { podSelector: {}, policyTypes: [Egress], egress: [{}] }
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata: { name: database, namespace: shop }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: greedy }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
subjects: [{ kind: ServiceAccount, name: api, namespace: shop }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: cache, namespace: shop }
spec:
  selector: { matchLabels: { app: cache } }
  template:
    metadata: { labels: { app: cache } }
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{ name: cache, image: busybox:1.37, command: [sleep, "3600"] }]
