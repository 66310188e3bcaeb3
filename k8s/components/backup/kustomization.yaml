# A backup each night, while AION runs, into /var/lib/aion/<namespace>/backups. The Secret aion-backup has its passphrase.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [cronjob.yaml]
