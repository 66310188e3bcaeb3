# error 5:14 'startup: yess' is not yes or no (did you mean yes?)
# error 6:13 'always: ture' is not yes or no (did you mean true?)
microservices:
  sensor:
    startup: yess
    always: ture
