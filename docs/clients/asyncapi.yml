# What a microservice sends to RabbitMQ and receives from it, in AsyncAPI 3. docs/clients/amqp.md says how a client behaves.
asyncapi: 3.0.0
info:
  title: Kanban of AION
  version: 0.1.0
  license: {name: Apache 2.0, url: https://www.apache.org/licenses/LICENSE-2.0}
  description: >-
    As a microservice sees it: what it receives, and what it sends. In the names of services, devices and connection keys the
    characters . * # and % are written as % and two hexadecimal digits.
defaultContentType: application/json
servers:
  device:
    host: rabbitmq:5672
    protocol: amqp
    protocolVersion: 0.9.1
    description: A namespace of the device is a virtual host; AION_AMQP_URL is its whole address.

channels:
  waiting:
    address: before.{service}.{number}
    title: Kanban that wait for an instance
    description: A quorum queue with a single active consumer (not with `multiple`). The service broker makes it.
    parameters: &instance
      service: {description: The microservice}
      number: {description: "Its instance, at least three digits: 001"}
    messages:
      kanban: {$ref: '#/components/messages/kanban'}
    bindings:
      amqp: {is: queue, queue: {name: 'before.{service}.{number}', durable: true, exclusive: false, autoDelete: false}, bindingVersion: 0.3.0}
  finished:
    address: after.{service}
    title: Where a microservice publishes
    parameters:
      service: {description: The microservice itself}
    messages:
      finished: {$ref: '#/components/messages/finished'}
      receipt: {$ref: '#/components/messages/receipt'}
      progress: {$ref: '#/components/messages/progress'}
    bindings:
      amqp: {is: routingKey, exchange: {name: 'after.{service}', type: topic, durable: true, autoDelete: false}, bindingVersion: 0.3.0}
  direct:
    address: before.{service}
    title: Straight to an instance
    description: The routing key is the number without leading zeros.
    parameters:
      service: {description: The microservice}
    messages:
      kanban: {$ref: '#/components/messages/kanban'}
    bindings:
      amqp: {is: routingKey, exchange: {name: 'before.{service}', type: direct, durable: true, autoDelete: false}, bindingVersion: 0.3.0}
  toQueue:
    address: to.{service}.{number}
    title: The bridge of clients that publish to a queue by name (QUEUE_TO)
    description: What is sent there becomes a finished kanban of that instance with the key default. A rule gets no such queue.
    parameters: *instance
    messages:
      kanban: {$ref: '#/components/messages/kanban'}
    bindings:
      amqp: {is: queue, queue: {name: 'to.{service}.{number}', durable: true, exclusive: false, autoDelete: false}, bindingVersion: 0.3.0}
  dead:
    address: dead
    title: Kanban that were given up
    messages:
      givenUp: {$ref: '#/components/messages/givenUp'}
    bindings:
      amqp: {is: routingKey, exchange: {name: dead, type: fanout, durable: true, autoDelete: false}, bindingVersion: 0.3.0}

operations:
  receive:
    action: receive
    channel: {$ref: '#/channels/waiting'}
    summary: Acknowledged when all outputs are confirmed; prefetch 64.
    bindings: {amqp: {ack: true, bindingVersion: 0.3.0}}
  finish:
    action: send
    channel: {$ref: '#/channels/finished'}
    messages: [{$ref: '#/channels/finished/messages/finished'}]
    summary: "Routing key <connectionKey>.<number>: default.1"
    description: >-
      A nextDeviceName that is not empty and not DEVICE_NAME is in the routing key too,
      <connectionKey>.<number>.device.<device>: default.1.device.edge-2
    bindings: {amqp: {deliveryMode: 2, mandatory: true, bindingVersion: 0.3.0}}
  leaveReceipt:
    action: send
    channel: {$ref: '#/channels/finished'}
    messages: [{$ref: '#/channels/finished/messages/receipt'}]
    summary: "Routing key kanban.receipt.<number>: what was handled without an output"
    bindings: {amqp: {deliveryMode: 2, mandatory: true, bindingVersion: 0.3.0}}
  tellProgress:
    action: send
    channel: {$ref: '#/channels/finished'}
    messages: [{$ref: '#/channels/finished/messages/progress'}]
    summary: "Routing key kanban.progress.<number>: at most twice a second"
  sendDirectly:
    action: send
    channel: {$ref: '#/channels/direct'}
    bindings: {amqp: {deliveryMode: 2, mandatory: true, bindingVersion: 0.3.0}}
  sendByName:
    action: send
    channel: {$ref: '#/channels/toQueue'}
  giveUp:
    action: send
    channel: {$ref: '#/channels/dead'}
    summary: "Routing key: the queue it was taken from. Body, properties and headers as they came, with the reason."
    bindings: {amqp: {deliveryMode: 2, bindingVersion: 0.3.0}}

components:
  messages:
    kanban:
      title: A kanban
      contentType: application/json
      correlationId: &flow {description: The flow, location: '$message.header#/correlation-id'}
      headers: {$ref: '#/components/schemas/kanbanHeaders'}
      payload: {$ref: '../../common-kanban/src/main/resources/io/aion/kanban/kanban.schema.json#/$defs/kanban'}
      examples:
        - headers: {message-id: 0193597d-1f4b-7c3a-9d52-6a1b8e0f4c21, correlation-id: 0193597d-1f4b-7c3a-9d52-6a1b8e0f4c21, app-id: sensor, aion-number: 1, aion-sent: 1763870400000000}
          payload: {startAt: '', finishAt: '', nextDeviceName: device-001, connectionKey: '', processNumber: 1, priorSuccess: true, dataPath: /var/lib/aion/Data/sensor_1, fileList: [a.jpg], metadata: {load: 0.93}}
    finished:
      title: A finished kanban
      contentType: application/json
      correlationId: *flow
      headers: {$ref: '#/components/schemas/finishedHeaders'}
      payload: {$ref: '../../common-kanban/src/main/resources/io/aion/kanban/kanban.schema.json#/$defs/kanban'}
      examples:
        - headers: {message-id: 5a1f0c1e-93b2-8d0e-a2c7-40b3f6d2ee01, correlation-id: 0193597d-1f4b-7c3a-9d52-6a1b8e0f4c21, app-id: watch, aion-number: 1, aion-sent: 1763870400004100, aion-parent: 0193597d-1f4b-7c3a-9d52-6a1b8e0f4c21, aion-entered: 1763870400001900, aion-left: 1763870400004000}
          payload: {startAt: '', finishAt: '', nextDeviceName: '', connectionKey: alert, processNumber: 1, priorSuccess: false, dataPath: '', fileList: [], metadata: {load: 0.93, seen: true}}
    receipt:
      title: A receipt
      description: One of a rule is packed with gzip from 1 KiB on. Its content type then ends with +gzip.
      contentType: application/vnd.aion.receipt+json
      headers: {$ref: '#/components/schemas/noticeHeaders'}
      payload: {$ref: '../../common-kanban/src/main/resources/io/aion/kanban/kanban.schema.json#/$defs/receipt'}
      examples:
        - headers: {app-id: watch, aion-number: 1, aion-sent: 1763870400004100}
          payload: [{id: 5a1f0c1e-93b2-8d0e-a2c7-40b3f6d2ee01, flow: 0193597d-1f4b-7c3a-9d52-6a1b8e0f4c21, parent: 0193597d-1f4b-7c3a-9d52-6a1b8e0f4c21, entered: 1763870400001900, left: 1763870400004000}]
    progress:
      title: A progress
      contentType: application/vnd.aion.progress+json
      headers: {$ref: '#/components/schemas/noticeHeaders'}
      payload: {$ref: '../../common-kanban/src/main/resources/io/aion/kanban/kanban.schema.json#/$defs/progress'}
      examples:
        - headers: {app-id: watch, aion-number: 1, aion-sent: 1763870400004100}
          payload: {parent: 0193597d-1f4b-7c3a-9d52-6a1b8e0f4c21, flow: 0193597d-1f4b-7c3a-9d52-6a1b8e0f4c21, done: 0.4, text: tile 4 of 10}
    givenUp:
      title: A kanban that was given up
      contentType: application/json
      headers: {$ref: '#/components/schemas/givenUpHeaders'}
      payload: {$ref: '../../common-kanban/src/main/resources/io/aion/kanban/kanban.schema.json#/$defs/kanban'}
  schemas:
    # Properties of AMQP (message-id, correlation-id, app-id) and headers, in one list.
    noticeHeaders:
      type: object
      properties:
        app-id: {type: string, maxLength: 255, description: The microservice that sent it}
        aion-number: {type: integer, minimum: 1, description: Number of the sender's instance}
        aion-sent: {type: integer, description: 'When it was given to RabbitMQ, microseconds since the epoch'}
    kanbanHeaders:
      allOf:
        - {$ref: '#/components/schemas/noticeHeaders'}
        - type: object
          properties:
            message-id: {type: string, maxLength: 255, description: Its id}
            correlation-id: {type: string, maxLength: 255, description: 'Its flow, the id of the first kanban'}
            aion-parent: {type: string, description: 'Ids of those it was made from, with commas, 16 at most'}
            aion-entered: {type: integer, description: When the handler that made it began}
            aion-left: {type: integer, description: When it ended}
            traceparent: {type: string, description: As the first of its flow had it}
            aion-delivered-in: {type: string, description: 'Queue that had delivered it before AION moved it'}
            aion-resent: {type: integer, description: 'Time at which it was dead-lettered, if a person has resent it'}
            aion-from-device: {type: string, description: The other device from which it came}
            aion-timer: {type: string, description: 'Name of the timer whose call was given up'}
            aion-unknown: {type: string, maxLength: 65536, contentEncoding: binary, description: 'Fields of a gRPC message that AION does not know, as bytes; for receivers on gRPC only'}
    finishedHeaders:
      allOf:
        - {$ref: '#/components/schemas/kanbanHeaders'}
        - {type: object, required: [message-id, correlation-id, app-id, aion-number, aion-sent]}
    givenUpHeaders:
      allOf:
        - {$ref: '#/components/schemas/kanbanHeaders'}
        - type: object
          required: [aion-dead-reason, aion-dead-queue]
          properties:
            aion-dead-reason: {type: string, maxLength: 4000, description: 'Why, for a person'}
            aion-dead-cause: {type: string, description: 'A code for the kind of failure, which only some rules and connectors add'}
            aion-dead-queue: {type: string, description: 'The queue it was taken from, to which it can be sent again'}
            aion-dead-service: {type: string, description: The microservice that gave it up}
            aion-dead-number: {type: integer, description: Its instance}
            aion-dead-time: {type: integer, description: 'When, in microseconds since the epoch'}
