# A runner for hundreds of pods.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: { kind: PodTemplate }
    patch: |
      - { op: replace, path: /template/spec/containers/0/resources, value: { requests: { cpu: 4, memory: 16Gi }, limits: { memory: 16Gi } } }
      - op: replace
        path: /template/spec/volumes/1
        value:
          name: work
          ephemeral:
            volumeClaimTemplate: { spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 100Gi } } } }
