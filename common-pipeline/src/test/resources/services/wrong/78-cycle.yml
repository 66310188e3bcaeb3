# error 8:14 'cycle: 10' has no unit
# error 9:14 'cycle: 0.0ms' is not a length of time above 0
# error 10:27 'onTime: 99.9' has no percent sign
# error 11:27 'onTime: 101%' is not a percentage
# warning 12:7 'onTime' has no effect without 'cycle'
# warning 13:27 'cycle' has no effect, because 'f' neither gets nor sends kanban
microservices:
  a: {cycle: 10, onTime: 99%}
  b: {cycle: 0.0ms}
  c: {cycle: 1ms, onTime: 99.9}
  d: {cycle: 1ms, onTime: 101%}
  e: {onTime: 99%}
  f: {withoutKanban: yes, cycle: 1s}
