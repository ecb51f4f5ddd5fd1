/** The objects of a small application, for repositories with a chart. */

export const WORKLOAD = `apiVersion: apps/v1
kind: Deployment
metadata: { name: api }
spec:
  template:
    metadata: { labels: { app: api } }
    spec: { containers: [{ name: api, image: shop-api, ports: [{ name: http, containerPort: 8080 }] }] }
---
apiVersion: v1
kind: Service
metadata: { name: api, labels: { app: api } }
spec: { selector: { app: api }, ports: [{ name: http, port: 8080 }] }
`;

export const MONITOR = `apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: { name: api }
spec: { selector: { matchLabels: { app: api } }, endpoints: [{ port: http, path: /stats }] }
`;

export const PROMETHEUS_RULE = `apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: { name: api }
spec:
  groups:
    - name: api
      rules:
        - { alert: ApiDown, expr: 'up{job="api"} == 0' }
`;

/** Leaves out the files with which `writeRepository` describes a Compose project. */
export const WITHOUT_COMPOSE = {
  'compose.yaml': undefined,
  'monitoring/alerts.yml': undefined,
  'monitoring/prometheus.yml': undefined,
};
