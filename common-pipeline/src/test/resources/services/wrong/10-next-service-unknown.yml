# error 7:17 'load-wach' is the next service of 'sensor' but is not defined in 'microservices' (did you mean load-watch?)
microservices:
  sensor:
    startup: yes
    nextService:
      default:
        - name: load-wach
  load-watch:
    always: yes
