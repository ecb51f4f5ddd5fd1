# `gameday run` makes one pod of this template. It runs k6 and Prometheus, and injects the faults.
apiVersion: v1
kind: PodTemplate
metadata: { name: runner }
template:
  metadata:
    labels: { gameday/role: runner }
    annotations: { cluster-autoscaler.kubernetes.io/safe-to-evict: "false", karpenter.sh/do-not-disrupt: "true" }
  spec:
    restartPolicy: Never
    enableServiceLinks: false
    terminationGracePeriodSeconds: 2
    dnsConfig: { options: [{ name: ndots, value: "2" }] }
    securityContext:
      { runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, seccompProfile: { type: RuntimeDefault } }
    containers:
      - name: main
        # This stands for `--image`, or else for the stock images of Node, k6 and Prometheus.
        image: gameday
        workingDir: /work
        env:
          - { name: HOME, value: /work }
          - { name: NODE_OPTIONS, value: --no-warnings }
          # A pod that comes back has a new address.
          - { name: K6_DNS, value: ttl=1s }
          # Node looks up names on half of these threads, and asks all pods at once whether they are ready.
          - { name: UV_THREADPOOL_SIZE, value: "128" }
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
        resources: { requests: { cpu: 250m, memory: 512Mi }, limits: { memory: 6Gi } }
        volumeMounts: [{ name: work, mountPath: /work }, { name: tmp, mountPath: /tmp }]
    volumes: [{ name: tmp, emptyDir: {} }, { name: work, emptyDir: {} }]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: gameday-runner }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: gameday-runner }
rules:
  - { apiGroups: [""], resources: [pods], verbs: [get, list, watch, patch, delete] }
  - { apiGroups: [batch], resources: [cronjobs], verbs: [deletecollection] }
  - { apiGroups: [""], resources: [pods/log], verbs: [get] }
  - { apiGroups: [""], resources: [pods/exec], verbs: [create, get] }
  - { apiGroups: [""], resources: [services, events], verbs: [list, watch] }
  - { apiGroups: [networking.k8s.io], resources: [networkpolicies], resourceNames: [gameday-allowed], verbs: [patch] }
  - {
      apiGroups: [apps],
      resources: [deployments, statefulsets, daemonsets],
      verbs: [list, watch, patch, deletecollection],
    }
  - { apiGroups: [""], resources: [pods/eviction], verbs: [create] }
  # For the series of kube-state-metrics.
  - { apiGroups: [""], resources: [persistentvolumeclaims], verbs: [list, watch] }
  - { apiGroups: [apps], resources: [replicasets], verbs: [list, watch] }
  - { apiGroups: [batch], resources: [jobs], verbs: [list, watch] }
  - { apiGroups: [policy], resources: [poddisruptionbudgets], verbs: [list, watch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: gameday-runner }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: gameday-runner }
subjects: [{ kind: ServiceAccount, name: gameday-runner }]
