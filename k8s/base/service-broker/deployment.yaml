# Makes the pods of microservices; they run on without it.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: aion-servicebroker
spec:
  template:
    spec:
      serviceAccountName: aion-servicebroker
      initContainers:
        # Passwords do not belong in Git, so an AION that kubectl alone has installed makes them here.
        - name: passwords
          image: latonaio/aion-servicebroker
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -ec
            - |
              [ -z "$RABBITMQ" ] || [ -z "$REDIS" ] || exit 0
              random() { od -An -N"$1" -tx1 /dev/urandom | tr -d ' \n'; }
              . /app/secret.sh
              secrets=$(new_secret aion-rabbitmq && new_secret aion-redis)
              printf '%s\n' "$secrets" | java -XX:TieredStopAtLevel=1 -cp @/app/jib-classpath-file io.aion.broker.kubernetes.MissingSecrets
          env:
            - name: namespace
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: RABBITMQ
              valueFrom: {secretKeyRef: {name: aion-rabbitmq, key: url, optional: true}}
            - name: REDIS
              valueFrom: {secretKeyRef: {name: aion-redis, key: url, optional: true}}
          terminationMessagePolicy: FallbackToLogsOnError
          resources:
            requests: {cpu: 50m, memory: 200Mi}
            limits: {memory: 320Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts: [{name: tmp, mountPath: /tmp}]
      containers:
        - name: aion-servicebroker
          image: latonaio/aion-servicebroker
          ports:
            - {name: http, containerPort: 11080}
            - {name: actuator, containerPort: 11090}
            - {name: original, containerPort: 11110} # closed without k8s/components/original-tools
          env:
            # Only for REDIS_HOST and REDIS_PORT of the microservices.
            - {name: AION_REDIS_URL, value: "redis://redis-cluster:6379"}
            - {name: AION_MONGODB_URL, value: "mongodb://mongo:27017/aion"}
            - {name: AION_SERVICE_BROKER_KANBAN_ADDR, value: "aion-statuskanban:10000"}
            - {name: AION_SERVICE_BROKER_KANBAN_URL, value: "http://aion-statuskanban:11081"}
            - {name: AION_SERVICE_BROKER_HEALTH_URL, value: "http://aion-sendanything:11083"}
            - {name: AION_API_ALLOWED_HOSTS, value: aion-servicebroker}
            - {name: AION_SERVICE_BROKER_RUNTIME, value: kubernetes}
            # Microservices are pinned to this node, where their files are, unless they have a targetNode.
            - name: AION_SERVICE_BROKER_KUBERNETES_NODE
              valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
            - name: AION_SERVICE_BROKER_KUBERNETES_NODE_ADDRESS
              valueFrom: {fieldRef: {fieldPath: status.hostIP}}
            # It acts while it has the Lease aion-servicebroker, and then has the label that the Service selects. Another one may
            # be there for a moment when this one is replaced, or for good (k8s/components/standby).
            - {name: AION_SERVICE_BROKER_LEADER_ELECTION_ENABLED, value: "true"}
            - name: AION_SERVICE_BROKER_LEADER_ELECTION_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            # Images of microservices are REPOSITORY_PREFIX/SERVICE:TAG, pulled with the Secret REGISTRY_SECRET, if there is one.
            - {name: REPOSITORY_PREFIX, value: latonaio}
            - {name: REGISTRY_SECRET, value: dockerhub}
            # ${secret:name} of services.yml, and what AION says of one that is missing.
            - {name: SECRETS_MOUNT, value: /etc/aion-secrets}
            - name: POD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: SECRETS_PLACE
              value: "the key {} of the Secret aion-secrets, or to /var/lib/aion/$(POD_NAMESPACE)/secrets/{} on the node (owner 10010, mode 0600)"
          resources:
            requests: {cpu: 50m, memory: 200Mi}
            limits: {memory: 320Mi}
          volumeMounts:
            - {name: home, mountPath: /var/lib/aion}
            - {name: secrets, mountPath: /etc/aion-secrets, readOnly: true}
      volumes:
        - name: home
          hostPath: {path: /var/lib/aion/NAMESPACE, type: Directory}
        - name: secrets
          secret: {secretName: aion-secrets, optional: true}
