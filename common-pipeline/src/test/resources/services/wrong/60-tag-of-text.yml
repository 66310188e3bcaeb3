# error 4:12 the tag tag:yaml.org,2002:int is not supported
microservices:
  a:
    scale: !!int "2"
