# Values for the chart in shop/, which is sound without them. Each plants one defect.

# No preStop: a rollout loses requests.
preStopSeconds: 0

# The liveness probe asks the database: an outage of 15 s restarts every pod.
livenessPath: /health

# Enough for the usual load, but not for five times as much.
resources:
  limits:
    memory: 128Mi

# No pod can ever be evicted.
podDisruptionBudget:
  minAvailable: 2

# The ServiceMonitor selects no Service.
metrics:
  component: server
