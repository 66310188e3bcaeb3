# error 4:5 a loop without a way out: a -> a
microservices:
  a:
    nextService:
      default:
        - name: a
      again:
        - name: a
