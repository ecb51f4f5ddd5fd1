image:
  repository: node
  tag: 26-slim
  pullPolicy: IfNotPresent

replicaCount: 2

autoscaling:
  enabled: true
  minReplicas: 2
  maxReplicas: 5
  targetCPUUtilizationPercentage: 70

service:
  port: 80

ingress:
  enabled: true
  host: shop.example.com

# How long a pod goes on serving after it has left the Service.
preStopSeconds: 3

livenessPath: /live

resources:
  requests:
    cpu: 20m
    memory: 64Mi
  limits:
    cpu: 500m
    memory: 512Mi

podDisruptionBudget:
  minAvailable: 1

metrics:
  # Needs the Prometheus Operator.
  enabled: false
  interval: 15s
  component: api

database:
  enabled: true
  password: only-for-tests
