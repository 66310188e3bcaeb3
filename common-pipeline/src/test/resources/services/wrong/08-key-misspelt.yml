# error 6:5 unknown key 'nextServise' in a microservice (did you mean nextService?)
# error 9:5 unknown key 'sclae' in a microservice (did you mean scale?)
microservices:
  sensor:
    startup: yes
    nextServise:
      default:
        - name: watch
    sclae: 2
  watch:
