# error 7:17 'load-wach' is the next service of 'sensor' but not in the file (did you mean load-watch?)
microservices:
  sensor:
    startup: yes
    nextService:
      default:
        - name: load-wach
  load-watch:
    always: yes
