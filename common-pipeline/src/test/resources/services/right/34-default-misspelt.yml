# warning 7:7 'nextService' of 'a' has the connection key 'defalt' but no 'default', so kanban with an unlisted key are not delivered (did you mean default?)
# warning 10:7 has the connection key 'Default' but no 'default'
microservices:
  a:
    nextService:
      alert: [{name: c}]
      defalt: [{name: c}]
  b:
    nextService:
      Default: [{name: c}]
  c:
    nextService:
      default: []
      defaults: []
  d: {nextService: {fault: [{name: c}], result: [{name: c}]}}
