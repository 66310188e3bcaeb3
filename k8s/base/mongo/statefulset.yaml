# MongoDB from 4.4.19 on needs ARMv8.2 (a Raspberry Pi 4 and a Jetson Nano have less), from 5.0 on AVX (small Celerons and Atoms
# have none). `make apply-*` looks at the node's processor and takes components/mongo-4.4 where 8.0 can't run; whoever applies
# in another way is told by the first container. components/ferretdb takes FerretDB in its place, which runs on all of them.
# A StatefulSet, because it never runs two of these on one folder.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mongo
spec:
  replicas: 1
  serviceName: mongo
  revisionHistoryLimit: 3
  template:
    spec:
      terminationGracePeriodSeconds: 60
      initContainers:
        # Without it MongoDB would end with an illegal instruction, and no word. The list of names is that of the image's own
        # start script, which only warns; scripts/kubernetes/check.sh asks the same.
        - name: processor
          image: mongo:8.0
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -c
            - |
              grep -qE '^flags.* avx( |$)|^Features.* (fphp|dcpop|sha3|sm3|sm4|asimddp|sha512|sve)( |$)' /proc/cpuinfo && exit 0
              echo "This node's processor has neither AVX nor ARMv8.2, which MongoDB 8.0 needs."
              echo 'k8s/components/mongo-4.4 is the last MongoDB for it, k8s/components/ferretdb takes its place (WITH= at make build-*).'
              exit 1
          terminationMessagePolicy: FallbackToLogsOnError
          resources:
            requests: {cpu: 10m, memory: 16Mi}
            limits: {memory: 64Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
      containers:
        - name: mongo
          image: mongo:8.0
          # The cache is half the memory unless told otherwise; a device needs that for its microservices.
          command: [mongod, --dbpath, /data/db, --bind_ip_all, --wiredTigerCacheSizeGB, "0.25"]
          ports:
            - {name: mongo, containerPort: 27017}
          startupProbe:
            tcpSocket: {port: mongo}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            tcpSocket: {port: mongo}
            periodSeconds: 20
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            tcpSocket: {port: mongo}
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests: {cpu: 50m, memory: 192Mi}
            limits: {memory: 512Mi}
          volumeMounts:
            - {name: data, mountPath: /data/db}
      volumes:
        - name: data
          hostPath: {path: /var/lib/aion/NAMESPACE/volumes/mongo, type: Directory}
