# Made by: gameday kubernetes export avalanche/scale/CT-004 --nodes 1000 --image gameday --seed 1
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
            value: '{"runId":"scale-ct-004-1","segment":0,"seed":1,"targets":["http://avalanche-0.avalanche.gameday.svc.cluster.local:8090","http://avalanche-1.avalanche.gameday.svc.cluster.local:8090","http://avalanche-2.avalanche.gameday.svc.cluster.local:8090","http://avalanche-3.avalanche.gameday.svc.cluster.local:8090","http://avalanche-4.avalanche.gameday.svc.cluster.local:8090","http://avalanche-5.avalanche.gameday.svc.cluster.local:8090","http://avalanche-6.avalanche.gameday.svc.cluster.local:8090","http://avalanche-7.avalanche.gameday.svc.cluster.local:8090","http://avalanche-8.avalanche.gameday.svc.cluster.local:8090","http://avalanche-9.avalanche.gameday.svc.cluster.local:8090","http://avalanche-10.avalanche.gameday.svc.cluster.local:8090","http://avalanche-11.avalanche.gameday.svc.cluster.local:8090","http://avalanche-12.avalanche.gameday.svc.cluster.local:8090","http://avalanche-13.avalanche.gameday.svc.cluster.local:8090","http://avalanche-14.avalanche.gameday.svc.cluster.local:8090","http://avalanche-15.avalanche.gameday.svc.cluster.local:8090","http://avalanche-16.avalanche.gameday.svc.cluster.local:8090","http://avalanche-17.avalanche.gameday.svc.cluster.local:8090","http://avalanche-18.avalanche.gameday.svc.cluster.local:8090","http://avalanche-19.avalanche.gameday.svc.cluster.local:8090","http://avalanche-20.avalanche.gameday.svc.cluster.local:8090","http://avalanche-21.avalanche.gameday.svc.cluster.local:8090","http://avalanche-22.avalanche.gameday.svc.cluster.local:8090","http://avalanche-23.avalanche.gameday.svc.cluster.local:8090","http://avalanche-24.avalanche.gameday.svc.cluster.local:8090","http://avalanche-25.avalanche.gameday.svc.cluster.local:8090","http://avalanche-26.avalanche.gameday.svc.cluster.local:8090","http://avalanche-27.avalanche.gameday.svc.cluster.local:8090","http://avalanche-28.avalanche.gameday.svc.cluster.local:8090","http://avalanche-29.avalanche.gameday.svc.cluster.local:8090","http://avalanche-30.avalanche.gameday.svc.cluster.local:8090","http://avalanche-31.avalanche.gameday.svc.cluster.local:8090","http://avalanche-32.avalanche.gameday.svc.cluster.local:8090","http://avalanche-33.avalanche.gameday.svc.cluster.local:8090","http://avalanche-34.avalanche.gameday.svc.cluster.local:8090","http://avalanche-35.avalanche.gameday.svc.cluster.local:8090","http://avalanche-36.avalanche.gameday.svc.cluster.local:8090","http://avalanche-37.avalanche.gameday.svc.cluster.local:8090","http://avalanche-38.avalanche.gameday.svc.cluster.local:8090","http://avalanche-39.avalanche.gameday.svc.cluster.local:8090","http://avalanche-40.avalanche.gameday.svc.cluster.local:8090","http://avalanche-41.avalanche.gameday.svc.cluster.local:8090","http://avalanche-42.avalanche.gameday.svc.cluster.local:8090","http://avalanche-43.avalanche.gameday.svc.cluster.local:8090","http://avalanche-44.avalanche.gameday.svc.cluster.local:8090","http://avalanche-45.avalanche.gameday.svc.cluster.local:8090","http://avalanche-46.avalanche.gameday.svc.cluster.local:8090","http://avalanche-47.avalanche.gameday.svc.cluster.local:8090","http://avalanche-48.avalanche.gameday.svc.cluster.local:8090","http://avalanche-49.avalanche.gameday.svc.cluster.local:8090"],"profile":"steady","ratePerSecond":100,"durationSeconds":600,"history":false,"deadlineSeconds":30,"faultsPlanned":true,"objectives":{"recovery":{"unit":"seconds","value":30}}}'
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
            gameday: [avalanche-0, avalanche-1, avalanche-2, avalanche-3, avalanche-5, avalanche-7, avalanche-8, avalanche-9, avalanche-11, avalanche-12, avalanche-13, avalanche-14, avalanche-15, avalanche-16, avalanche-20, avalanche-21, avalanche-23, avalanche-24, avalanche-26, avalanche-27, avalanche-28, avalanche-30, avalanche-31, avalanche-32, avalanche-33, avalanche-34, avalanche-35, avalanche-36, avalanche-37, avalanche-38, avalanche-41, avalanche-43, avalanche-44, avalanche-45, avalanche-47, avalanche-48, avalanche-49]
        direction: to
        target:
          mode: all
          selector:
            namespaces: [gameday]
            pods:
              gameday: [avalanche-4, avalanche-6, avalanche-10, avalanche-17, avalanche-18, avalanche-19, avalanche-22, avalanche-25, avalanche-29, avalanche-39, avalanche-40, avalanche-42, avalanche-46]
    - name: region-lost-part-1
      deadline: 60000ms
      templateType: NetworkChaos
      networkChaos:
        action: partition
        mode: all
        selector:
          namespaces: [gameday]
          pods:
            gameday: [avalanche-4, avalanche-6, avalanche-10, avalanche-17, avalanche-18, avalanche-19, avalanche-22, avalanche-25, avalanche-29, avalanche-39, avalanche-40, avalanche-42, avalanche-46]
        direction: to
        target:
          mode: all
          selector:
            namespaces: [gameday]
            pods:
              gameday: [avalanche-0, avalanche-1, avalanche-2, avalanche-3, avalanche-5, avalanche-7, avalanche-8, avalanche-9, avalanche-11, avalanche-12, avalanche-13, avalanche-14, avalanche-15, avalanche-16, avalanche-20, avalanche-21, avalanche-23, avalanche-24, avalanche-26, avalanche-27, avalanche-28, avalanche-30, avalanche-31, avalanche-32, avalanche-33, avalanche-34, avalanche-35, avalanche-36, avalanche-37, avalanche-38, avalanche-41, avalanche-43, avalanche-44, avalanche-45, avalanche-47, avalanche-48, avalanche-49]
