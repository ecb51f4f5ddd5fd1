{{- $name := printf "%s-database" .Release.Name }}
{{- $labels := dict "app.kubernetes.io/name" "database" "app.kubernetes.io/instance" .Release.Name | toJson }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
stringData:
  password: {{ required "the database needs a password" .Values.password | quote }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
data: {{- (.Files.Glob "files/*").AsConfig | nindent 2 }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
spec:
  selector: {{ $labels }}
  ports:
    - name: rows
      port: 7000
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-headless
  labels: {{ $labels }}
spec:
  clusterIP: None
  selector: {{ $labels }}
  ports:
    - name: rows
      port: 7000
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
spec:
  serviceName: {{ $name }}-headless
  replicas: 1
  selector:
    matchLabels: {{ $labels }}
  template:
    metadata:
      labels: {{ $labels }}
    spec:
      securityContext:
        fsGroup: 65532
      containers:
        - name: database
          image: {{ .Values.image }}
          args: [/app/server.mjs]
          env:
            - name: PASSWORD
              valueFrom:
                secretKeyRef: { name: {{ $name }}, key: password }
          ports:
            - name: rows
              containerPort: 7000
          readinessProbe:
            tcpSocket: { port: rows }
            periodSeconds: 1
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - { name: code, mountPath: /app }
            - { name: data, mountPath: /data }
      volumes:
        - name: code
          configMap: { name: {{ $name }} }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: {{ .Values.storage }}
