package io.aion.services;

import java.util.Collections;
import java.util.Map;
import java.util.Set;

/**
 * A stream of kanban from one machine, camera, topic filter, program or grouping rule. {@link Feeds} finds them.
 *
 * @param source the microservice at which the stream begins
 * @param id tells the streams of one source apart
 * @param tags the tags of a machine, or the last level of a topic filter; empty if unknown
 * @param variety the fields in which the stream itself has several values
 * @param isCertain false if a filter or a program gets this stream among others, and may pass on only those
 */
record Feed(Microservice source, String id, Kind kind, Set<?> tags, Map<String, Values> variety, boolean isCertain) {

    /** Describes how the kanban name their origin. */
    enum Kind {
        /** A machine, an MQTT device, or anything else that has a {@code machine.name}. */
        MACHINE,
        CAMERA,
        TOPIC,
        /** A window's results, which an alarm names after the window's only source. */
        WINDOW,
        ANONYMOUS
    }

    /** Describes what the values of a field stand for. */
    enum Values {
        DEVICES,
        /** Either devices or tags, as behind a wildcard. */
        TOPICS,
        /** The tags or events of one machine. */
        TAGS,
        /** The groups of the source's {@code by}. */
        GROUPS
    }

    boolean isMachine() {
        return kind == Kind.MACHINE || kind == Kind.CAMERA;
    }

    /** Returns whether this is the same stream, which may have come by another way. */
    boolean isSameAs(Feed other) {
        return source.name().equals(other.source.name()) && id.equals(other.id);
    }

    /** Returns whether the file suggests that both streams carry the same fields. */
    boolean resembles(Feed other) {
        return kind == other.kind
                && (isMachine() || kind == Kind.TOPIC)
                && (tags.isEmpty() || other.tags.isEmpty() || !Collections.disjoint(tags, other.tags));
    }
}
