apiVersion: batch/v1
kind: CronJob
metadata:
  name: aion-backup
spec:
  schedule: "0 2 * * *"
  concurrencyPolicy: Forbid
  # Only a pod that has failed stays, and keeps `make status` red until the next night.
  successfulJobsHistoryLimit: 0
  jobTemplate:
    spec:
      ttlSecondsAfterFinished: 82800
      # A network disk may hang.
      activeDeadlineSeconds: 21600
      backoffLimit: 2
      template:
        metadata:
          labels: {app.kubernetes.io/name: aion-backup}
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          # On the node that has the data. While AION is stopped, it waits.
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector: {matchLabels: {app.kubernetes.io/name: redis-cluster}}
          tolerations:
            - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
          securityContext: {runAsNonRoot: true, runAsUser: 10010, runAsGroup: 10010, seccompProfile: {type: RuntimeDefault}}
          containers:
            - name: aionctl
              image: latonaio/aion-servicebroker
              imagePullPolicy: IfNotPresent
              command:
                - sh
                - -c
                - |
                  mkdir -p -m 700 /var/lib/aion/backups
                  cat /etc/aion-backup/passphrase | java -XX:+UseSerialGC -Xmx256m -jar /app/aionctl/aionctl.jar backup /var/lib/aion/backups --keep 7
              env:
                - name: AION_POD_NAMESPACE
                  valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
                - name: AION_REDIS_URL
                  valueFrom: {secretKeyRef: {name: aion-redis, key: url}}
              resources:
                requests: {cpu: 100m, memory: 96Mi}
                limits: {memory: 384Mi}
              securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
              volumeMounts:
                - {name: home, mountPath: /var/lib/aion}
                - {name: passphrase, mountPath: /etc/aion-backup, readOnly: true}
                - {name: tmp, mountPath: /var/tmp}
          volumes:
            - name: home # k8s/places puts that of the service broker here
            # Without the Secret the pod still starts, and reports that as trouble.
            - {name: passphrase, secret: {secretName: aion-backup, optional: true}}
            - {name: tmp, emptyDir: {}}
