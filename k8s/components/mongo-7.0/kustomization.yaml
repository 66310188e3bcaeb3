# For Linux 6.19 to 7.0.13, on which the memory allocator of MongoDB 8 crashes (MongoDB's SERVER-121912). `make apply-*` does not
# take it by itself, because it can't read what 8.0 has stored.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
images:
  - name: mongo
    newTag: "7.0"
