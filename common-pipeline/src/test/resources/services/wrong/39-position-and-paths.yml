# error 8:15 'position: runtime' is not one of Runtime, BackendService, UI (did you mean Runtime?)
# error 9:20 uses '..' to leave the 'position' folder
# error 11:15 'position: Backend' is not one of
# error 12:20 begins with '/', but must be relative to the 'position' folder
# error 13:10 'tag: my tag' is not an image tag
microservices:
  a:
    position: runtime
    directoryPath: ../../etc
  b:
    position: Backend
    directoryPath: /opt/b
    tag: my tag
