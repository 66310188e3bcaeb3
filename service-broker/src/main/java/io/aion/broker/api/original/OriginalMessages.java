package io.aion.broker.api.original;

import static io.aion.broker.api.original.WireType.Scalar.FLAG;
import static io.aion.broker.api.original.WireType.Scalar.NUMBER;
import static io.aion.broker.api.original.WireType.Scalar.TEXT;

import io.aion.broker.api.original.WireType.Member;
import io.aion.broker.api.original.WireType.Message;
import io.aion.broker.api.original.WireType.Repeated;
import io.aion.broker.api.original.WireType.TextMap;
import io.aion.broker.api.original.WireType.Wrapped;

/**
 * Describes the protobuf messages of the gRPC services {@code projectpb.Project} and {@code clusterpb.Cluster}. Field
 * numbers and types must match those of aion-core, the original AION.
 */
final class OriginalMessages {

    private static final Message NEXT_SERVICE =
            new Message(new Member(1, "name", TEXT), new Member(2, "pattern", TEXT), new Member(3, "device", TEXT));

    private static final Message PORT = new Message(
            new Member(1, "name", TEXT),
            new Member(2, "protocol", TEXT),
            new Member(3, "port", NUMBER),
            new Member(4, "nodePort", NUMBER));

    private static final Message RESOURCE_AMOUNTS =
            new Message(new Member(1, "memory", TEXT), new Member(2, "cpu", TEXT));

    private static final Message MICROSERVICE = new Message(
            new Member(1, "command", new Repeated(TEXT)),
            new Member(2, "nextService", new TextMap(new Wrapped(new Repeated(NEXT_SERVICE)))),
            new Member(3, "scale", NUMBER),
            new Member(4, "env", new TextMap(TEXT)),
            new Member(5, "position", TEXT),
            new Member(6, "always", FLAG),
            new Member(7, "multiple", FLAG),
            new Member(8, "startup", FLAG),
            new Member(9, "interval", NUMBER),
            new Member(10, "ports", new Repeated(PORT)),
            new Member(11, "directoryPath", TEXT),
            new Member(12, "serviceAccount", TEXT),
            new Member(13, "network", TEXT),
            new Member(14, "tag", TEXT),
            new Member(15, "volumeMountPathList", new Repeated(TEXT)),
            new Member(16, "privileged", FLAG),
            new Member(17, "withoutKanban", FLAG),
            new Member(18, "targetNode", TEXT),
            new Member(
                    19,
                    "resources",
                    new Message(
                            new Member(1, "requests", RESOURCE_AMOUNTS), new Member(2, "limits", RESOURCE_AMOUNTS))));

    /** A device. Field 4, the SSH password, is deliberately not read. */
    private static final Message DEVICE = new Message(
            new Member(1, "addr", TEXT),
            new Member(2, "sshPort", NUMBER),
            new Member(3, "username", TEXT),
            new Member(5, "aionHome", TEXT));

    /**
     * The message {@code AionSetting}, which holds a whole configuration. Its keys are those of {@code services.yml}.
     */
    static final Message SETTING = new Message(
            new Member(3, "deviceName", TEXT),
            new Member(4, "debug", TEXT),
            new Member(2, "devices", new TextMap(DEVICE)),
            new Member(1, "microservices", new TextMap(MICROSERVICE)));

    static final int CODE_OK = 1;
    static final int CODE_FAILED = 2;
    static final Message RESPONSE = new Message(new Member(1, "message", TEXT), new Member(2, "code", NUMBER));

    /** The response of {@code Status}. */
    static final Message STATUS_RESPONSE =
            new Message(new Member(1, "response", RESPONSE), new Member(2, "status", new TextMap(TEXT)));

    /**
     * A worker's status. The worker sends it on joining, and again whenever it changes. {@code started} tells which
     * microservices are running, and is absent from the first message.
     */
    static final Message NODE_META = new Message(
            new Member(1, "name", TEXT), new Member(2, "address", TEXT), new Member(3, "started", new TextMap(FLAG)));

    /** The configuration that is sent to a worker. */
    static final Message APPLY = new Message(new Member(1, "setting", SETTING));

    private OriginalMessages() {}
}
