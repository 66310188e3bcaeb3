# warning 6:1 unknown key 'version' in the file; it has no effect
# warning 7:1 unknown key 'x-common' in the file; it has no effect
# warning 11:5 unknown key 'environment' in a microservice; it has no effect (did you mean env?)
# warning 12:5 unknown key 'image' in a microservice; it has no effect (did you mean tag?)
# warning 13:5 unknown key 'description' in a microservice; it has no effect
version: "3"
x-common:
  anything: [1, 2]
microservices:
  a:
    environment: {A: 1}
    image: a/b
    description: what it is for
