# QR-Avalanche: 10,000 nodes in 500 pods.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: gameday
resources: [../../systems/avalanche, ../../monitoring/avalanche]
components: [../../large_runner, ../../spot]
replicas: [{ name: avalanche, count: 500 }]
configMapGenerator:
  - { name: gameday, behavior: merge, literals: [GAMEDAY_PROCESSES=500, GAMEDAY_HOST_NODES=20] }
patches:
  - target: { kind: StatefulSet }
    patch: |
      - { op: replace, path: /spec/template/spec/containers/0/resources/requests, value: { cpu: 1750m, memory: 1536Mi } }
      - { op: replace, path: /spec/volumeClaimTemplates/0/spec/resources/requests/storage, value: 10Gi }
