microservices:
  a: {nextService: {default: [{name: b}]}}
  b: {nextService: {default: [{name: a}]}, env: {QUEUE_TO: results}}
  c: {always: yes, env: {QUEUE_ORIGIN: results}}
