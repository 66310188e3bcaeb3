- op: add
  path: /spec/template/spec/enableServiceLinks
  # Links would set AION_STATUSKANBAN_PORT=tcp://... and such, which are properties of AION.
  value: false
- op: add
  path: /spec/template/spec/automountServiceAccountToken
  # Most do not talk to Kubernetes, so they have no right and no token. token.yaml is for the others.
  value: false
- op: add
  path: /spec/template/spec/securityContext
  # The user and group that own /var/lib/aion/<namespace> (make directories).
  value:
    runAsNonRoot: true
    runAsUser: 10010
    runAsGroup: 10010
    seccompProfile: {type: RuntimeDefault}
- op: add
  path: /spec/template/spec/tolerations
  # Its files are on this node: a node that is away for a while gets its pods back as they were.
  value:
    - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}
    - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}
    - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
- op: add
  path: /spec/template/spec/containers/0/imagePullPolicy
  value: IfNotPresent
- op: add
  path: /spec/template/spec/containers/0/securityContext
  value:
    allowPrivilegeEscalation: false
    readOnlyRootFilesystem: true
    capabilities: {drop: [ALL]}
- op: add
  path: /spec/template/spec/containers/0/volumeMounts/-
  value: {name: tmp, mountPath: /tmp}
- op: add
  path: /spec/template/spec/volumes/-
  value: {name: tmp, emptyDir: {sizeLimit: 64Mi}}
