# The last MongoDB for processors before ARMv8.2, such as a Raspberry Pi 4's, and for those without AVX. `make apply-*` takes it
# by itself where the node's processor asks for it.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
images:
  - name: mongo
    newTag: 4.4.18
patches:
  - target: {kind: StatefulSet, name: mongo}
    patch: |-
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: mongo}
      spec: {template: {spec: {initContainers: [{name: processor, $patch: delete}]}}}
