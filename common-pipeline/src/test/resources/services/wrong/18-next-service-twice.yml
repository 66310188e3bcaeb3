# error 7:17 'watch' is given twice for 'default'
microservices:
  sensor:
    nextService:
      default:
        - name: watch
        - name: watch
  watch:
