microservices:
  a: {startup: yes, nextService: {default: [{name: b}, {name: c}]}}
  b: {nextService: {default: [{name: d}]}}
  c: {nextService: {default: [{name: d}]}}
  d: {always: yes}
