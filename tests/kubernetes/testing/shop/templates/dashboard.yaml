{{- if .Values.metrics.enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "shop.fullname" . }}-dashboard
  labels:
    {{- include "shop.labels" . | nindent 4 }}
    grafana_dashboard: "1"
data: {{- (.Files.Glob "files/shop.json").AsConfig | nindent 2 }}
{{- end }}
