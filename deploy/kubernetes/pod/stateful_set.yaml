apiVersion: apps/v1
kind: StatefulSet
metadata: { name: all }
spec:
  # No node is ready before a quorum runs.
  podManagementPolicy: Parallel
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
  template:
    metadata:
      labels: { gameday/role: node }
      # Autoscalers may add machines, but not move a node in the middle of a test.
      annotations: { cluster-autoscaler.kubernetes.io/safe-to-evict: "false", karpenter.sh/do-not-disrupt: "true" }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # Full names are looked up as they are.
      dnsConfig: { options: [{ name: ndots, value: "2" }] }
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        # Otherwise each start of a pod would open its secret keys to the group, and walk through all its data.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      # They may use the pool of spot machines, where there is one.
      tolerations:
        - { key: gameday/pool, value: nodes, effect: NoSchedule }
        - { key: kubernetes.azure.com/scalesetpriority, value: spot, effect: NoSchedule }
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { gameday/role: node } }
          matchLabelKeys: [app.kubernetes.io/name]
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { gameday/role: node } }
          matchLabelKeys: [app.kubernetes.io/name]
      containers:
        # No liveness probe: it would end a node that a fault has paused.
        - name: main
          envFrom: [{ configMapRef: { name: gameday } }, { secretRef: { name: gameday } }]
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts: [{ name: data, mountPath: /data }, { name: tmp, mountPath: /tmp }]
      volumes: [{ name: tmp, emptyDir: {} }]
