# error 7:3 'sensor' is given twice, first in line 3
microservices:
  sensor:
    startup: yes
  watch:
    always: yes
  sensor:
    always: yes
