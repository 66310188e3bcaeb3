# A StatefulSet, because it never runs two of these on one folder.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis-cluster
spec:
  replicas: 1
  serviceName: redis-cluster
  revisionHistoryLimit: 3
  template:
    spec:
      terminationGracePeriodSeconds: 60
      containers:
        - name: redis-cluster
          image: redis:8.2
          # After a power cut some file systems leave zeros at the end of Redis's last file, and Redis refuses it.
          command:
            - sh
            - -c
            - |
              cd /data
              manifest=appendonlydir/appendonly.aof.manifest
              if [ -f $manifest ] && ! redis-check-aof $manifest >/dev/null; then
                echo "Redis's last file is damaged. It is cut off before the fault. The files as they were: /data/appendonlydir.damaged"
                rm -rf appendonlydir.damaged && cp -R appendonlydir appendonlydir.damaged && echo y | redis-check-aof --fix $manifest
              fi
              exec sh /etc/aion-redis/start.sh /data 6379 --include /etc/aion-redis/user.conf --bind "*" --protected-mode no
          ports:
            - {name: redis, containerPort: 6379}
          startupProbe:
            exec: {command: [redis-cli, -e, ping]} # answered once start.sh lets microservices in
            timeoutSeconds: 5
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            tcpSocket: {port: redis}
            periodSeconds: 20
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            tcpSocket: {port: redis}
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests: {cpu: 20m, memory: 32Mi}
            limits: {memory: 192Mi}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: settings, mountPath: /etc/aion-redis, readOnly: true}
      volumes:
        - name: data
          hostPath: {path: /var/lib/aion/NAMESPACE/volumes/redis, type: Directory}
        - name: settings
          projected:
            sources:
              - configMap: {name: redis}
              - secret:
                  name: aion-redis
                  items:
                    - {key: user.conf, path: user.conf}
