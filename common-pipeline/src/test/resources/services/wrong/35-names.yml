# error 7:13 'deviceName: -device' is not a name made of letters
# error 9:3 the name 'load watch' in 'microservices' has the character space
# error 10:3 the name 'überwachung' in 'microservices' has the character 'ü'
# error 11:3 the name '../escape' in 'microservices' has the character '/'
# error 12:3 the name '.hidden' in 'microservices' is not a name made of letters
# error 13:3 has 63 characters; at most 59 are allowed
deviceName: -device
microservices:
  load watch:
  überwachung:
  ../escape:
  .hidden:
  a-name-that-is-just-too-long-for-the-host-name-of-an-instance-1:
