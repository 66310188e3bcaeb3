# The service broker may read nodes, so that `aionctl explain` tells more of them (docs/reference/explain.md). Nodes belong to no namespace: this is
# the one right that AION has outside of its own, and so it is asked for.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [access.yaml]
