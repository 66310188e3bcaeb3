# These settings as a ConfigMap, for k8s/base/redis: kustomize takes a folder from elsewhere, but no single file.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
configMapGenerator:
  - name: redis
    files: [redis.conf, start.sh, strays.lua]
