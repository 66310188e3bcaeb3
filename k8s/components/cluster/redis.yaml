# These services reach the payloads in the cache.
apiVersion: apps/v1
kind: Deployment
metadata: {name: aion-datasweeper}
spec:
  template:
    spec:
      containers:
        - name: aion-datasweeper
          env:
            - {name: AION_REDIS_URL, value: null, valueFrom: {secretKeyRef: {name: aion-redis, key: url}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: aion-sendanything}
spec:
  template:
    spec:
      containers:
        - name: aion-sendanything
          env:
            - {name: AION_REDIS_URL, value: null, valueFrom: {secretKeyRef: {name: aion-redis, key: url}}}
