# error 6:36 'recorder' is on the device 'cellar', which is not in 'devices' (the file has no devices)
microservices:
  sensor:
    nextService:
      default:
        - {name: recorder, device: cellar}
