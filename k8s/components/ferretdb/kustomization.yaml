# FerretDB 1 over SQLite in MongoDB's place: small, and for processors on which MongoDB does not run. It has no
# transactions and writes slower. FerretDB 2 needs PostgreSQL.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: StatefulSet, name: mongo}
    patch: |-
      - {op: remove, path: /spec/template/spec/initContainers}
      - {op: replace, path: /spec/template/spec/containers/0/image, value: "ghcr.io/ferretdb/ferretdb:1.24.2"}
      # The image's entry point is /ferretdb.
      - {op: remove, path: /spec/template/spec/containers/0/command}
      - op: add
        path: /spec/template/spec/containers/0/env
        value:
          - {name: FERRETDB_HANDLER, value: sqlite}
          - {name: FERRETDB_SQLITE_URL, value: "file:/state/"}
          - {name: FERRETDB_TELEMETRY, value: disable}
      - {op: replace, path: /spec/template/spec/containers/0/volumeMounts/0/mountPath, value: /state}
