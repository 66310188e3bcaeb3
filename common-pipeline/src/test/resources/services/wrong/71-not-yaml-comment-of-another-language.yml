# error 4:3 not YAML: '//' stands here (a comment begins with '#')
microservices:
  w:
  // the camera
    always: yes
