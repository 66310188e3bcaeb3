- op: replace
  path: /spec/template/spec/automountServiceAccountToken
  # For those that talk to Kubernetes. The access.yaml of each in k8s/base lists its rights.
  value: true
