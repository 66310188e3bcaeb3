apiVersion: apps/v1
kind: Deployment
metadata:
  name: aion-sendanything
spec:
  template:
    spec:
      serviceAccountName: aion-sendanything
      containers:
        - name: aion-sendanything
          image: latonaio/aion-sendanything
          ports:
            - {name: http, containerPort: 11083}
            - {name: actuator, containerPort: 11093}
            - {name: device, containerPort: 11012}
            - {name: original, containerPort: 11011}
          env:
            - {name: AION_API_ALLOWED_HOSTS, value: aion-sendanything}
            - {name: AION_SEND_ANYTHING_BROKER_URL, value: "http://aion-servicebroker:11080"}
            - {name: AION_SEND_ANYTHING_API_URL, value: "http://aion-avis:11085"}
            # Only for the payloads in the cache, which need no password.
            - {name: AION_REDIS_URL, value: "redis://redis-cluster:6379"}
            - {name: SECRETS_PLACE, value: "the key {} of the Secret aion-sendanything"}
          resources:
            requests: {cpu: 50m, memory: 160Mi}
            limits: {memory: 320Mi}
          volumeMounts:
            - {name: home, mountPath: /var/lib/aion/config, subPath: config, readOnly: true}
            - {name: home, mountPath: /var/lib/aion/token, subPath: token, readOnly: true}
            - {name: home, mountPath: /var/lib/aion/audit, subPath: audit}
            - {name: home, mountPath: /var/lib/aion/Data, subPath: Data}
            # The key of this device, and whom it trusts.
            - {name: home, mountPath: /var/lib/aion/devices, subPath: devices}
            # On a worker, the files from its master.
            - {name: home, mountPath: /var/lib/aion/programs, subPath: programs}
            # What a person is to be told, and the URL of the heartbeat.
            - {name: home, mountPath: /var/lib/aion/notices, subPath: notices}
            - {name: secrets, mountPath: /var/lib/aion/secrets, readOnly: true}
      volumes:
        - name: home
          hostPath: {path: /var/lib/aion/NAMESPACE, type: Directory}
        - name: secrets
          secret: {secretName: aion-sendanything, optional: true}
