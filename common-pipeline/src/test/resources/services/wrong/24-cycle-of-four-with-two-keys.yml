# error 3:7 a loop without a way out: a -> b -> d -> a
microservices:
  a: {nextService: {default: [{name: b}], x: [{name: c}]}}
  b: {nextService: {default: [{name: d}]}}
  c: {nextService: {default: [{name: d}]}}
  d: {nextService: {default: [{name: a}]}}
  e: {always: yes}
