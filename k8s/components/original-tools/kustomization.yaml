# The original's aionctl and workers reach this AION. They show no token: whoever reaches the node's port or the pod can run any
# program on this device and its workers. scripts/k8s adds master.yaml.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [network-policy.yaml, service.yaml]
patches:
  - target: {kind: Deployment, name: aion-servicebroker}
    patch: |-
      - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: AION_SERVICE_BROKER_ORIGINAL_ADDRESS, value: "0.0.0.0"}}
