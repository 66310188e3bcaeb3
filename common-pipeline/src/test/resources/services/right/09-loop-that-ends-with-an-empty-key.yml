microservices:
  ping: {nextService: {default: [{name: pong}]}}
  pong: {nextService: {default: [{name: ping}], done: []}}
