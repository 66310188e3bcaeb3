apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [deployment.yaml, service.yaml, access.yaml]
labels:
  - pairs:
      app.kubernetes.io/name: aion-sendanything
      app.kubernetes.io/component: service
    includeSelectors: true
