{{- if .Values.metrics.enabled }}
{{- $name := include "shop.fullname" . }}
{{- $namespace := printf "namespace=%q" .Release.Namespace }}
{{- $job := printf "job=%q, %s" $name $namespace }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{- include "shop.labels" . | nindent 4 }}
spec:
  groups:
    - name: shop
      rules:
        - alert: ShopDown
          expr: sum(up{ {{- $job -}} }) == 0
          for: 1m
          labels: { severity: critical }
          annotations:
            summary: No pod of the shop answers.
        - alert: ShopErrors
          expr: |
            sum(rate(http_requests_total{ {{- $job }}, code=~"5.."}[1m]))
              / sum(rate(http_requests_total{ {{- $job -}} }[1m])) > 0.05
          for: 1m
          labels: { severity: critical }
          annotations:
            summary: {{`"{{ $value | humanizePercentage }} of the requests fail."`}}
        - alert: ShopSlow
          expr: histogram_quantile(0.95, sum by (le) (rate(http_request_duration_seconds_bucket{ {{- $job -}} }[1m]))) > 0.4
          for: 2m
          labels: { severity: warning }
          annotations:
            summary: Requests are slow.
        - alert: ShopReplicasMissing
          expr: |
            kube_deployment_status_replicas_available{ {{- $namespace }}, deployment="{{ $name }}"}
              < kube_deployment_spec_replicas{ {{- $namespace }}, deployment="{{ $name }}"}
          for: 5m
          labels: { severity: warning }
          annotations:
            summary: The shop has fewer pods than it should.
        - alert: ShopRestarting
          expr: increase(kube_pod_container_status_restarts_total{ {{- $namespace }}, container="api"}[10m]) > 3
          for: 1m
          labels: { severity: warning }
          annotations:
            summary: {{`"{{ $labels.pod }} keeps restarting."`}}
        - alert: ShopMemoryNearLimit
          expr: |
            max by (pod) (container_memory_working_set_bytes{ {{- $namespace }}, container="api"})
              / max by (pod) (kube_pod_container_resource_limits{ {{- $namespace }}, container="api", resource="memory"}) > 0.9
          for: 5m
          labels: { severity: warning }
          annotations:
            summary: {{`"{{ $labels.pod }} is about to run out of memory."`}}
{{- end }}
