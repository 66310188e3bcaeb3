# error 6:9 'default' is a mapping, but must be a list (as in: - name: recorder)
microservices:
  sensor:
    nextService:
      default:
        name: watch
  watch:
