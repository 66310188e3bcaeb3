# One AION in one namespace: its services and the servers they stand on. Where AION's files are on the node follows from
# the namespace: each overlay lists ../../places among its transformers.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - namespace.yaml
  - service-broker
  - status-kanban
  - kanban-replicator
  - send-anything
  - data-sweeper
  - avis-backend
  - rabbitmq
  - redis
  - mongo
  - pods-service.yaml
  - network-policies.yaml
  - disruption-budgets.yaml
components:
  - ../components/pods
labels:
  - pairs:
      app.kubernetes.io/part-of: aion
    includeTemplates: true
