# error 2:1 unknown key 'services' in the file (did you mean microservices?)
services:
  w:
    always: yes
