# warning 10:31 'personalData.folders' is empty, so AION erases no files of 'a'
# warning 13:7 'personalData.folders' is empty, so AION erases no files of 'b'
# warning 12:7 'personalData.keep' has no value, so AION does not delete the data of 'b' automatically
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
