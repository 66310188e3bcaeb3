# error 8:7 'LEVEL' is given twice, first in line 7
# error 9:5 'scale' is given twice, first in line 5
microservices:
  sensor:
    scale: 1
    env:
      LEVEL: 1
      LEVEL: 2
    scale: 2
