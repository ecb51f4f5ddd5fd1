apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "shop.fullname" . }}-code
  labels: {{- include "shop.labels" . | nindent 4 }}
data: {{- (.Files.Glob "files/*.mjs").AsConfig | nindent 2 }}
