# error 6:17 'printer' is the next service of 'sensor' but not in the file (there are: sensor, load-watch)
microservices:
  sensor:
    nextService:
      default:
        - name: printer
  load-watch:
    always: yes
