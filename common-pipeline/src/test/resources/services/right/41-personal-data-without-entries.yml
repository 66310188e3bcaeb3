# warning 10:31 'folders' has no entry, so all files of 'a' stay
# warning 13:7 'folders' has no entry, so all files of 'b' stay
# warning 12:7 'keep' has no value, so nothing of 'b' goes by itself
microservices:
  all:
    command: [x]
    personalData: {keep: 24h}
  a:
    command: [x]
    personalData: {keep: 24h, folders: []}
  b: {command: [x], personalData: {
      keep: ,
      folders: }}
