microservices:
  sensor:
    startup: yes
