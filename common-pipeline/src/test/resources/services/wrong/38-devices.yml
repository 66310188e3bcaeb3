# error 9:11 must be only a host name or an address, without scheme or port
# error 10:14 'sshPort: 99999' is not a whole number from 1 to 65535
# error 11:15 'password' is a list, but must be a text
# error 12:10 'three' is a single value, but must be a mapping with the keys of a device (as in: addr: ...)
devices:
  one:
    username: aion
  two:
    addr: http://10.0.0.1:80
    sshPort: 99999
    password: [hidden-word]
  three: 10.0.0.3
