microservices:
  work:
    nextService:
      again: [{name: work}]
