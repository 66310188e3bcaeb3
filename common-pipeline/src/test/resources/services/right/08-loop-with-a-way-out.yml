microservices:
  fetch:
    nextService:
      default: [{name: check}]
  check:
    nextService:
      default: [{name: fetch}]
      good: [{name: store}]
  store:
