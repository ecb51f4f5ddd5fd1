# Made by: gameday kubernetes export avalanche/scale/CT-004 --nodes 150 --host-nodes 15 --image gameday --seed 1
apiVersion: k6.io/v1alpha1
kind: TestRun
metadata:
  name: scale-ct-004-1
  namespace: gameday
  labels:
    gameday/role: load
spec:
  parallelism: 2
  script:
    localFile: /load/main.js
  arguments: --no-thresholds --out experimental-prometheus-rw --tag run_id=scale-ct-004-1 --tag segment=0
  initializer:
    disabled: true
  starter:
    automountServiceAccountToken: "false"
    securityContext:
      runAsNonRoot: true
      runAsUser: 1000
      fsGroup: 1000
      seccompProfile:
        type: RuntimeDefault
    containerSecurityContext:
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities:
        drop: [ALL]
  runner:
    image: gameday
    automountServiceAccountToken: "false"
    securityContext:
      runAsNonRoot: true
      runAsUser: 1000
      fsGroup: 1000
      seccompProfile:
        type: RuntimeDefault
    containerSecurityContext:
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities:
        drop: [ALL]
    metadata:
      labels:
        gameday/role: load
    env:
      - name: K6_NO_USAGE_REPORT
        value: "true"
      - name: K6_PROMETHEUS_RW_SERVER_URL
        value: http://prometheus-operated.monitoring:9090/api/v1/write
      - name: K6_PROMETHEUS_RW_TREND_AS_NATIVE_HISTOGRAM
        value: "true"
      - name: K6_FEATURES
        value: native-histograms
      - name: K6_PROMETHEUS_RW_STALE_MARKERS
        value: "true"
      - name: K6_PROMETHEUS_RW_PUSH_INTERVAL
        value: 1s
      - name: K6_DNS
        value: ttl=1s
    initContainers:
      - name: prepare
        image: gameday
        command: [node, orchestrator/backends/kubernetes/pods/load_main.ts, avalanche, avalanche/transactions.ts, /load]
        env:
          - name: GAMEDAY_LOAD
            value: '{"runId":"scale-ct-004-1","segment":0,"seed":1,"targets":["http://avalanche-0.avalanche.gameday.svc.cluster.local:8090","http://avalanche-1.avalanche.gameday.svc.cluster.local:8090","http://avalanche-2.avalanche.gameday.svc.cluster.local:8090","http://avalanche-3.avalanche.gameday.svc.cluster.local:8090","http://avalanche-4.avalanche.gameday.svc.cluster.local:8090","http://avalanche-5.avalanche.gameday.svc.cluster.local:8090","http://avalanche-6.avalanche.gameday.svc.cluster.local:8090","http://avalanche-7.avalanche.gameday.svc.cluster.local:8090","http://avalanche-8.avalanche.gameday.svc.cluster.local:8090","http://avalanche-9.avalanche.gameday.svc.cluster.local:8090"],"profile":"steady","ratePerSecond":100,"durationSeconds":600,"history":false,"deadlineSeconds":30,"faultsPlanned":true,"objectives":{"recovery":{"unit":"seconds","value":30}}}'
        volumeMounts:
          - name: load
            mountPath: /load
    volumeMounts:
      - name: load
        mountPath: /load
    volumes:
      - name: load
        emptyDir: {}
---
apiVersion: chaos-mesh.org/v1alpha1
kind: Workflow
metadata:
  name: scale-ct-004-1
  namespace: gameday
  labels:
    gameday/role: faults
spec:
  entry: all-faults
  templates:
    - name: all-faults
      templateType: Parallel
      children: [region-lost]
    - name: region-lost
      templateType: Serial
      children: [region-lost-wait, region-lost-parts]
    - name: region-lost-wait
      templateType: Suspend
      deadline: 120000ms
    - name: region-lost-parts
      templateType: Parallel
      children: [region-lost-part-0, region-lost-part-1]
    - name: region-lost-part-0
      deadline: 60000ms
      templateType: NetworkChaos
      networkChaos:
        action: partition
        mode: all
        selector:
          namespaces: [gameday]
          pods:
            gameday: [avalanche-0, avalanche-1, avalanche-4, avalanche-6, avalanche-7, avalanche-8, avalanche-9]
        direction: to
        target:
          mode: all
          selector:
            namespaces: [gameday]
            pods:
              gameday: [avalanche-2, avalanche-3, avalanche-5]
    - name: region-lost-part-1
      deadline: 60000ms
      templateType: NetworkChaos
      networkChaos:
        action: partition
        mode: all
        selector:
          namespaces: [gameday]
          pods:
            gameday: [avalanche-2, avalanche-3, avalanche-5]
        direction: to
        target:
          mode: all
          selector:
            namespaces: [gameday]
            pods:
              gameday: [avalanche-0, avalanche-1, avalanche-4, avalanche-6, avalanche-7, avalanche-8, avalanche-9]
