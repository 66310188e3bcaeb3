# What the service broker may in its own namespace, and why. It finds what it has made by the label app.kubernetes.io/managed-by=aion,
# which no rule can say: it touches nothing else.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: aion-servicebroker
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: aion-servicebroker
rules:
  # Microservices that are kept running. get: whose is one of that name; list, watch: what runs; create, patch: server-side apply
  # needs both; delete: one that is no longer in the file.
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, list, watch, create, patch, delete]
  # What a Deployment was before, to come back to.
  - apiGroups: [apps]
    resources: [replicasets]
    verbs: [list]
  # Runs of the others; one is never changed. get: whose is one of that name; delete: the oldest ones, and one that is to end.
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get, list, watch, create, delete]
  # What ports are behind; as with Deployments.
  - apiGroups: [""]
    resources: [services]
    verbs: [get, list, watch, create, patch, delete]
  # Who may reach the users' pages: this one policy. Server-side apply names what it creates.
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    resourceNames: [aion-user-pages]
    verbs: [get, create, patch, delete]
  # How they are: up, or why not. get, patch: the label by which the Service finds the service broker that acts (the library reads what it
  # patches); names of pods are not known before, so that no rule can say which. Who may make Deployments could do as much.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, patch]
  # Where AION's own pods are, for `aionctl get pods`.
  - apiGroups: [""]
    resources: [endpoints]
    resourceNames: [aion-pods]
    verbs: [list, watch]
  # What they print, for `aionctl logs`.
  - apiGroups: [""]
    resources: [pods/log]
    verbs: [get]
  # Why one is not up, where the pod itself does not say it, for `aionctl explain`. And AION's own troubles.
  - apiGroups: [""]
    resources: [events]
    verbs: [list, create]
  # Values of `env` that nobody may see: this one Secret, and no other is read or changed. (A rule for create can't name one.)
  # create is also for AION's first passwords.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [aion-microservices]
    verbs: [get, patch]
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
  # Which of several service brokers acts: this one Lease. get: whose it is; patch: to take, renew and give it back.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [aion-servicebroker]
    verbs: [get, patch]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: aion-servicebroker
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: aion-servicebroker
subjects:
  - kind: ServiceAccount
    name: aion-servicebroker
