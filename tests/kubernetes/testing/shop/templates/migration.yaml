apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "shop.fullname" . }}-migrate
  labels: {{- include "shop.releaseLabels" . | nindent 4 }}
  annotations:
    helm.sh/hook: post-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 2
  template:
    metadata:
      labels:
        {{- include "shop.releaseLabels" . | nindent 8 }}
        app.kubernetes.io/component: migration
    spec:
      restartPolicy: Never
      containers:
        - name: migrate
          {{- include "shop.container" . | nindent 10 }}
          args: [node, /app/migrate.mjs]
      volumes:
        - name: code
          configMap:
            name: {{ include "shop.fullname" . }}-code
