debug: off
microservices:
  a: {startup: yes, always: Yes, privileged: NO, multiple: n}
  b: {startup: true, always: True, privileged: FALSE, withoutKanban: No}
  c: {startup: on, always: ON, privileged: Off, traced: N}
