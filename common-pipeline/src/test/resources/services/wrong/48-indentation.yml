# error 5:4 wrong indentation: this line begins with 3 spaces (it fits with 4)
microservices:
  a:
    scale: 1
   always: yes
