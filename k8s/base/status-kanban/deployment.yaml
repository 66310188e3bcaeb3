apiVersion: apps/v1
kind: Deployment
metadata:
  name: aion-statuskanban
spec:
  template:
    spec:
      containers:
        - name: aion-statuskanban
          image: latonaio/aion-statuskanban
          ports:
            - {name: http, containerPort: 11081}
            - {name: actuator, containerPort: 11091}
            - {name: grpc, containerPort: 11010}
          env:
            - name: AION_REDIS_URL
              valueFrom: {secretKeyRef: {name: aion-redis, key: url}}
            - {name: AION_API_ALLOWED_HOSTS, value: aion-statuskanban}
          resources:
            requests: {cpu: 50m, memory: 160Mi}
            # The rules run here. Their heap is a quarter of this, as on a device with 2 GB.
            limits: {memory: 2048Mi}
          volumeMounts:
            - {name: home, mountPath: /var/lib/aion/config, subPath: config, readOnly: true}
            - {name: home, mountPath: /var/lib/aion/token, subPath: token, readOnly: true}
            - {name: home, mountPath: /var/lib/aion/audit, subPath: audit}
            - {name: home, mountPath: /var/lib/aion/Data, subPath: Data} # for the pictures of alarms
      volumes:
        - name: home
          hostPath: {path: /var/lib/aion/NAMESPACE, type: Directory}
