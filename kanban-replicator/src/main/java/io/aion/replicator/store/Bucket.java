package io.aion.replicator.store;

import io.aion.messaging.message.Micros;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import org.bson.Document;
import org.bson.types.Binary;
import org.bson.types.ObjectId;

/**
 * The header of a bucket: many kanban of at most one minute, which are stored together. The header says which kanban the bucket may
 * have, with a few index entries for all of them. An entry for each kanban would cost more than storing it.
 *
 * @param id the time of its newest kanban as ISO 8601, and a unique rest. So the index of ids has buckets in the order of time
 * @param from the {@link Fields#AT} of its oldest kanban
 * @param bytes of header and compressed kanban
 * @param idHashes a hash of 32 bits for each kanban's id
 */
record Bucket(String id, long from, int count, long bytes, ByteBuffer idHashes) {

    static final String FROM = "from";

    /** The microservices of its kanban. */
    static final String SERVICES = "services";

    /** The {@link #flowKey}s of its kanban. */
    static final String FLOWS = "flows";

    /** The {@link Fields#LINKS} of its kanban; missing if there are none. */
    static final String LINKS = "links";

    /** More compress little better, and a trace has to read all of them. */
    static final int MOST_KANBAN = 500;

    /** Bytes of BSON after which no further kanban is added. */
    static final int MOST_BYTES = 1 << 20;

    /** The longest time from its oldest to its newest kanban, in microseconds. A search by time looks so much further. */
    static final long SPAN = Duration.ofMinutes(1).toNanos() / 1_000;

    private static final String COUNT = "count";
    private static final String BYTES = "bytes";
    private static final String IDS = "ids";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

    /** Later years have five digits, and would not sort. */
    private static final long LATEST = Micros.of(Instant.parse("9999-01-01T00:00:00Z"));

    /** Sorts kanban, and cuts them into the contents of buckets. */
    static List<List<RawKanban>> cut(Collection<RawKanban> kanban) {
        List<List<RawKanban>> contents = new ArrayList<>();
        List<RawKanban> open = List.of();
        long bytes = 0;
        for (RawKanban next :
                kanban.stream().sorted(Comparator.comparingLong(RawKanban::at)).toList()) {
            if (open.isEmpty()
                    || open.size() == MOST_KANBAN
                    || bytes >= MOST_BYTES
                    || next.at() - open.getFirst().at() > SPAN) {
                open = new ArrayList<>();
                contents.add(open);
                bytes = 0;
            }
            open.add(next);
            bytes += next.bytes().remaining();
        }
        return contents;
    }

    /** An id for a new bucket with these sorted kanban. */
    static String newId(List<RawKanban> content) {
        return firstId(content.getLast().at()) + " " + new ObjectId();
    }

    /** Sorts before the ids of all buckets that end at this time or later, and behind all others. */
    static String firstId(long micros) {
        return TIME.format(Micros.toInstant(Math.clamp(micros, 0, LATEST)));
    }

    /** Sorts behind the ids of all buckets that may have a kanban of this time or an earlier one. */
    static String endId(long micros) {
        return firstId(Math.min(micros, LATEST) + SPAN + 1);
    }

    /**
     * What the index has of a flow. AION's flows are UUIDv7, and all that began in one second share that second as their key. Any
     * other flow is its own key.
     */
    static Object flowKey(String flow) {
        if (flow.length() == 36
                && flow.charAt(8) == '-'
                && flow.charAt(14) == '7'
                && isHex(flow, 0, 8)
                && isHex(flow, 9, 13)) {
            return (HexFormat.fromHexDigitsToLong(flow, 0, 8) << 16 | HexFormat.fromHexDigitsToLong(flow, 9, 13))
                    / 1_000;
        }
        return flow;
    }

    private static boolean isHex(String text, int from, int to) {
        for (int i = from; i < to; i++) {
            if (!HexFormat.isHexDigit(text.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    /** The document of the header of these sorted kanban, which have so many bytes when they are compressed. */
    static Document header(String id, List<RawKanban> content, int compressedBytes) {
        int[] sorted = hashes(content.stream().map(RawKanban::id).toList());
        ByteBuffer hashes = ByteBuffer.allocate(sorted.length * Integer.BYTES);
        hashes.asIntBuffer().put(sorted);
        Document header = new Document(Fields.ID, id)
                .append(FROM, content.getFirst().at())
                .append(COUNT, content.size())
                .append(
                        SERVICES,
                        content.stream().map(RawKanban::service).distinct().toList())
                .append(
                        FLOWS,
                        content.stream()
                                .map(kanban -> flowKey(kanban.flow()))
                                .distinct()
                                .toList())
                .append(IDS, new Binary(hashes.array()));
        List<String> links = content.stream()
                .flatMap(kanban -> kanban.links().stream())
                .distinct()
                .toList();
        if (!links.isEmpty()) {
            header.append(LINKS, links);
        }
        return header.append(
                BYTES,
                (long) compressedBytes
                        + new BsonBuffer().encode(header).getByteBuffer().remaining());
    }

    static Bucket of(Document header) {
        return new Bucket(
                header.getString(Fields.ID),
                header.get(FROM, Number.class).longValue(),
                header.get(COUNT, Number.class).intValue(),
                header.get(BYTES, Number.class).longValue(),
                ByteBuffer.wrap(header.get(IDS, Binary.class).getData()));
    }

    /** The time in its id. No kanban of this bucket, or of one with a lower id, is newer. */
    long latest() {
        return Micros.of(Instant.from(TIME.parse(id.substring(0, id.indexOf(' ')))));
    }

    /** The sorted hashes of ids. Java's specification fixes the hash of a string, so it may be stored. */
    static int[] hashes(Collection<String> ids) {
        return ids.stream().mapToInt(String::hashCode).sorted().toArray();
    }

    /** Whether it may have a kanban with one of these {@link #hashes}. For one id it errs once in 8 million buckets. */
    boolean mayHaveAny(int[] wanted) {
        for (int at = 0; at < idHashes.limit(); at += Integer.BYTES) {
            if (Arrays.binarySearch(wanted, idHashes.getInt(at)) >= 0) {
                return true;
            }
        }
        return false;
    }
}
