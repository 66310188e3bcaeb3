# error 6:17 'printer' is the next service of 'sensor' but is not defined in 'microservices' (the file defines: sensor, load-watch)
microservices:
  sensor:
    nextService:
      default:
        - name: printer
  load-watch:
    always: yes
