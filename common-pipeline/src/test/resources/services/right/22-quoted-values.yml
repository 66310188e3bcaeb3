# warning 4:8 'debug: on' is in quotes (remove the quotes)
# warning 7:12 'scale: 2' is in quotes
# warning 8:14 'startup: yes' is in quotes
debug: "on"
microservices:
  a:
    scale: "2"
    startup: 'yes'
