# error 9:13 'keep: 24' has no unit
# error 10:17 'folders: ../other' is not a subfolder of the instance's folder
# error 11:18 'metadata: a..b' is not a metadata field
# error 12:7 unknown key 'fodler' in personal data
microservices:
  a:
    command: [x]
    personalData:
      keep: 24
      folders: [../other]
      metadata: [a..b]
      fodler: x
