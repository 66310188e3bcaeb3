# error 5:7 'nextService' is a list, but must be a mapping of names to values (as in: default: [{name: recorder}])
microservices:
  sensor:
    nextService:
      - name: watch
  watch:
