apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: aion-original-tools
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: aion-servicebroker
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: original
          protocol: TCP
