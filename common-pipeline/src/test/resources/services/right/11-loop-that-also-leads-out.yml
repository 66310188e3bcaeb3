microservices:
  clock:
    startup: yes
    nextService:
      default: [{name: clock}, {name: work}]
  work:
