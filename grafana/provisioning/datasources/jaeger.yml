# Where exemplars lead; Grafana takes the address from the environment variable JAEGER_URL.
apiVersion: 1
datasources:
  - name: Gameday traces
    uid: gameday-traces
    type: jaeger
    access: proxy
    url: ${JAEGER_URL}
    editable: false
