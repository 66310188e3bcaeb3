# error 7:20 'pattern: 1' is not one of n, 0
microservices:
  sensor:
    nextService:
      default:
        - name: watch
          pattern: 1
  watch:
