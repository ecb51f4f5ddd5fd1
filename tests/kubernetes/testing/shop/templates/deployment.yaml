apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "shop.fullname" . }}
  labels: {{- include "shop.labels" . | nindent 4 }}
spec:
  {{- if not .Values.autoscaling.enabled }}
  replicas: {{ .Values.replicaCount }}
  {{- end }}
  selector:
    matchLabels: {{- include "shop.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "shop.labels" . | nindent 8 }}
      annotations:
        checksum/code: {{ include (print $.Template.BasePath "/code.yaml") . | sha256sum }}
    spec:
      containers:
        - name: api
          {{- include "shop.container" . | nindent 10 }}
          args: [node, /app/api.mjs]
          ports:
            - name: http
              containerPort: 8080
          startupProbe:
            httpGet: { path: /live, port: http }
            periodSeconds: 1
            failureThreshold: 60
          readinessProbe:
            httpGet: { path: /ready, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
          livenessProbe:
            httpGet: { path: {{ .Values.livenessPath }}, port: http }
            periodSeconds: 5
            timeoutSeconds: 3
          {{- with int .Values.preStopSeconds }}
          lifecycle:
            preStop:
              exec:
                command: [sleep, {{ quote . }}]
          {{- end }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
      volumes:
        - name: code
          configMap:
            name: {{ include "shop.fullname" . }}-code
