microservices:
  broker:
    readyMade:
      mqtt: {url: "mqtt://broker", subscribe: [plant/questions], publish: plant/answers}
    nextService: {default: [{name: answer}]}
  answer:
    nextService: {default: [{name: broker}]}
