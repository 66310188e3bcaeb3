# Alarms that outlive a node, with the user's own servers (docs/kubernetes/failover.md). It changes what the components nodes and
# volume-claim have made, so it comes after both.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [access.yaml, notifier.yaml]
patches:
  - target: {kind: Deployment, name: aion-servicebroker|aion-statuskanban}
    patch: |-
      - {op: replace, path: /spec/replicas, value: 2}
      - {op: replace, path: /spec/strategy, value: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}
      # A Lease protects these pods. So they need not stay with the others, and Kubernetes may replace those of a silent node.
      - {op: remove, path: /spec/template/metadata/labels/aion.io~1claim}
      - op: replace
        path: /spec/template/spec/tolerations
        value: [{key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}]
      - {op: remove, path: /spec/template/spec/affinity}
  - path: service-broker.yaml
  - path: status-kanban.yaml
  - target: {kind: Service, name: aion-statuskanban}
    patch: '- {op: add, path: /spec/selector/aion.io~1runs-rules, value: "yes"}'
  # delete: the pod of a connector that only reads or notifies, on a silent node.
  - target: {kind: Role, name: aion-servicebroker}
    patch: '- {op: add, path: /rules/-, value: {apiGroups: [""], resources: [pods], verbs: [delete]}}'
  # get: whether a node still renews its Lease.
  - target: {kind: ClusterRole}
    patch: '- {op: add, path: /rules/-, value: {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get]}}'
  # The servers are the user's.
  - path: mongodb.yaml
  - path: redis.yaml
  # Their CA, for ?cacertfile=/etc/aion-ca/ca.crt in the addresses.
  - target: {kind: Deployment, labelSelector: app.kubernetes.io/component=service}
    patch: |-
      - {op: add, path: /spec/template/spec/containers/0/volumeMounts/-, value: {name: aion-ca, mountPath: /etc/aion-ca, readOnly: true}}
      - {op: add, path: /spec/template/spec/volumes/-, value: {name: aion-ca, secret: {secretName: aion-ca, optional: true}}}
  # The backup has no pod of Redis to run beside, and every node has the claim.
  - target: {kind: CronJob}
    patch: '- {op: remove, path: /spec/jobTemplate/spec/template/spec/affinity}'
  - target: {kind: StatefulSet|Service, name: rabbitmq|redis-cluster|mongo}
    patch: '{$patch: delete, apiVersion: v1, kind: Any, metadata: {name: any}}'
  - target: {kind: NetworkPolicy|PodDisruptionBudget, name: aion-rabbitmq|aion-stores|aion-servers}
    patch: '{$patch: delete, apiVersion: v1, kind: Any, metadata: {name: any}}'
