# error 5:1 in the file (the text contains the character U+3000 (full-width space): write a plain space)
# error 6:1 in the file (the text contains the character U+3000 (full-width space): write a plain space)
microservices:
  w:
　　always: yes
　　startup: yes
