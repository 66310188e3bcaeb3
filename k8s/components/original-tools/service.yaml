# The original's aionctl calls port 31110 of a node.
apiVersion: v1
kind: Service
metadata:
  name: aion-original-tools
  labels: {app.kubernetes.io/name: aion-servicebroker, app.kubernetes.io/component: service}
spec:
  type: NodePort
  selector: {app.kubernetes.io/name: aion-servicebroker, aion.io/acts: "yes"}
  ports:
    - {name: original, port: 11110, targetPort: original, nodePort: 31110}
