# By this Service the service broker finds each pod of AION's services, ready or not, for `aionctl get pods`. It has no address,
# and no ports: each service has another one for Actuator, and Spring Cloud's discovery fails if one name stands for several numbers.
apiVersion: v1
kind: Service
metadata:
  name: aion-pods
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/part-of: aion
    app.kubernetes.io/component: service
