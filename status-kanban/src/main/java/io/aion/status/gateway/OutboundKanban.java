package io.aion.status.gateway;

import io.aion.kanban.Kanban;

/**
 * A kanban to be sent to RabbitMQ.
 *
 * @param unknownFields the serialized protobuf fields that this AION does not know, and passes on unchanged (see
 *     {@link UnknownFields})
 */
record OutboundKanban(Kanban kanban, byte[] unknownFields) {}
