# send-anything's only right: an Event says that the service broker, which writes all others, is gone.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: aion-sendanything
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: aion-sendanything
rules:
  - apiGroups: [""]
    resources: [events]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: aion-sendanything
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: aion-sendanything
subjects:
  - kind: ServiceAccount
    name: aion-sendanything
