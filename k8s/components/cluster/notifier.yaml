# The pod of a mail or an alarm's webhook checks that it has not been replaced. A rule can't name that pod, because its name is random.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: aion-notifier
  labels: {app.kubernetes.io/part-of: aion}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: aion-notifier
  labels: {app.kubernetes.io/part-of: aion}
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: aion-notifier
  labels: {app.kubernetes.io/part-of: aion}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: aion-notifier
subjects:
  - kind: ServiceAccount
    name: aion-notifier
