package io.aion.status.gateway;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.aion.kanbanpb.StatusKanban;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Preserves the protobuf fields of a {@code StatusKanban} that this AION does not know, as a client with a later API
 * version may send. Passes them unchanged to the next gRPC receiver. Only top-level fields are covered, because the
 * metadata uses protobuf's own types.
 */
final class UnknownFields {

    static final byte[] NONE = {};

    private static final Logger LOG = LoggerFactory.getLogger(UnknownFields.class);
    /** The fields travel in an AMQP header. All headers must fit into one frame, which RabbitMQ limits to 128 KiB. */
    private static final int MAX_BYTES = 64 * 1024;

    private UnknownFields() {}

    /** Returns the serialized unknown fields of a message. */
    static byte[] of(StatusKanban message) {
        UnknownFieldSet unknownFields = message.getUnknownFields();
        int bytes = unknownFields.getSerializedSize();
        if (bytes > MAX_BYTES) {
            throw GrpcStatuses.invalidArgument(
                    "the kanban has " + bytes + " bytes in fields that this AION version does not know; the limit is "
                            + MAX_BYTES + " bytes. The client may be newer than AION");
        }
        return bytes == 0 ? NONE : unknownFields.toByteArray();
    }

    /** Returns the message with its unknown fields restored. */
    static StatusKanban restore(StatusKanban message, byte[] unknownBytes) {
        if (unknownBytes.length == 0) {
            return message;
        }
        try {
            UnknownFieldSet.Builder fields = UnknownFieldSet.parseFrom(unknownBytes).toBuilder();
            // A plain AMQP client may put anything into the header. Drop the known fields from it, so that they can't
            // override the body.
            StatusKanban.getDescriptor().getFields().forEach(field -> fields.clearField(field.getNumber()));
            return message.toBuilder().setUnknownFields(fields.build()).build();
        } catch (InvalidProtocolBufferException e) {
            LOG.debug("ignored the message header 'aion-unknown', because it is not valid protobuf", e);
            return message;
        }
    }
}
