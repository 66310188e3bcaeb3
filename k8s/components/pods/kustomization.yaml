# What every pod of AION has in common. It keeps all rules of pod security's level "restricted" but one: its files are
# folders of the node.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - path: pod.yaml
    target: {kind: Deployment|StatefulSet}
  - path: service.yaml
    target: {kind: Deployment, labelSelector: app.kubernetes.io/component=service}
  - path: token.yaml
    target: {kind: Deployment, name: aion-servicebroker|aion-sendanything}
