apiVersion: apps/v1
kind: Deployment
metadata:
  name: aion-datasweeper
spec:
  template:
    spec:
      containers:
        - name: aion-datasweeper
          image: latonaio/aion-datasweeper
          ports:
            - {name: http, containerPort: 11084}
            - {name: actuator, containerPort: 11094}
            - {name: sweeper, containerPort: 8080}
          env:
            # Programs of the original call POST /sweeper there.
            - {name: AION_DATA_SWEEPER_SWEEPER_ENABLED, value: "true"}
            - {name: AION_API_ALLOWED_HOSTS, value: aion-datasweeper}
            - {name: AION_DATA_SWEEPER_ERASE_SERVICE_BROKER, value: "http://aion-servicebroker:11080"}
            - {name: AION_DATA_SWEEPER_ERASE_STATUS_KANBAN, value: "http://aion-statuskanban:11081"}
            - {name: AION_DATA_SWEEPER_ERASE_KANBAN_REPLICATOR, value: "http://aion-kanban-replicator:11082"}
            - {name: AION_DATA_SWEEPER_ERASE_AVIS_BACKEND, value: "http://aion-avis:11085"}
            # Only for the payloads in the cache, which need no password.
            - {name: AION_REDIS_URL, value: "redis://redis-cluster:6379"}
            - {name: SECRETS_PLACE, value: "the key {} of the Secret aion-datasweeper"}
          resources:
            requests: {cpu: 50m, memory: 160Mi}
            limits: {memory: 320Mi}
          volumeMounts:
            - {name: home, mountPath: /var/lib/aion/config, subPath: config, readOnly: true}
            - {name: home, mountPath: /var/lib/aion/token, subPath: token, readOnly: true}
            - {name: home, mountPath: /var/lib/aion/audit, subPath: audit}
            # Nothing else of the node can be deleted from here.
            - {name: home, mountPath: /var/lib/aion/Data, subPath: Data}
            - {name: secrets, mountPath: /var/lib/aion/secrets, readOnly: true}
      volumes:
        - name: home
          hostPath: {path: /var/lib/aion/NAMESPACE, type: Directory}
        # The password of the database that data-sweeper.yml names.
        - name: secrets
          secret: {secretName: aion-datasweeper, optional: true}
