image: gcr.io/distroless/nodejs26-debian13:nonroot
password: ""
storage: 1Gi
resources:
  requests:
    cpu: 20m
    memory: 64Mi
  limits:
    memory: 256Mi
