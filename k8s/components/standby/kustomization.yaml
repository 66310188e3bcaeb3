# A second service broker on the same node, which acts within seconds when the first one ends or hangs, and stands by until then. Both
# read and keep the same folder of the node. No disruption budget goes with it: what drains the node takes both.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: Deployment, name: aion-servicebroker}
    patch: |-
      - {op: replace, path: /spec/replicas, value: 2}
      # One after the other, so that one always acts or can.
      - {op: replace, path: /spec/strategy, value: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}
