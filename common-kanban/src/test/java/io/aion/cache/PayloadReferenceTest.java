package io.aion.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import java.time.Clock;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests the references to payloads: binary data that is stored outside its kanban (message). In the metadata, a
 * reference has the fields "in" (cache or file), "of" (the instance that wrote it), "key", "bytes" and "readers" (how
 * many services must handle it before it is deleted).
 */
class PayloadReferenceTest {

    private static final String KEY = "0191e0a0-0000-7000-8000-000000000001";
    /** A valid reference to 9 bytes for 2 readers. */
    private static final PayloadReference GOOD = new PayloadReference(Place.CACHE, "camera_1", KEY, 9, 2);

    @Test
    void referenceSurvivesAJsonRoundTrip() {
        for (Place place : Place.values()) {
            PayloadReference reference = GOOD.withPlace(place);
            Kanban sent = PayloadMetadata.withReferences(Kanban.of(Map.of("n", 1)), Map.of("image", reference));
            Kanban decoded = KanbanCodec.fromJson(KanbanCodec.toJson(sent));
            assertThat(decoded.metadata()).containsEntry("n", 1L);
            assertThat(PayloadMetadata.get(decoded, "image")).isEqualTo(reference);
            assertThat(PayloadMetadata.allReferences(decoded)).isEqualTo(Map.of("image", reference));
        }
        // "readers" defaults to 1.
        Map<String, Object> withoutReaders = new HashMap<>(GOOD.toMetadata());
        withoutReaders.remove("readers");
        assertThat(PayloadReference.fromMetadata(withoutReaders).readers()).isEqualTo(1);
        assertThat(GOOD.cacheKey()).isEqualTo("aion:payload:camera_1:" + KEY);
        // Valid edge cases: a whole number written as a decimal, the longest name, and a name that starts with dots.
        assertThat(PayloadReference.fromMetadata(metadataWith("bytes", 9.0)).bytes())
                .isEqualTo(9);
        assertThat(PayloadReference.fromMetadata(metadataWith("of", "x".repeat(255)))
                        .of())
                .hasSize(255);
        assertThat(PayloadReference.fromMetadata(metadataWith("of", "..a")).of())
                .isEqualTo("..a");
    }

    @Test
    void referenceWithAnInvalidFieldIsRejected() {
        assertRejected("it is not an object", "text");
        assertRejected("it is not an object", null);
        for (Object in : new Object[] {"", "CACHE", "disk", 1L}) {
            assertRejected("the field 'in' must be 'cache' or 'file'", metadataWith("in", in));
        }
        // "of" becomes a folder name, so it must be one path segment of at most 255 bytes ("ü" takes two).
        for (String of :
                List.of("", ".", "..", "a/b", "../camera_1", "/etc", "a\0b", "x".repeat(256), "ü".repeat(128))) {
            assertRejected("'of' is not an instance name", metadataWith("of", of));
        }
        assertRejected("'of' is not text", metadataWith("of", 1L));
        // Replacing "-7" changes the UUID's version, and replacing "-8" its variant.
        for (String key : List.of(
                "",
                "x",
                KEY.toUpperCase().replace('0', 'A'),
                KEY + "0",
                " " + KEY,
                KEY.replace("-7", "-4"),
                KEY.replace("-8", "-c"),
                "../../../../etc/passwd",
                KEY + "/..",
                KEY + "\n")) {
            assertRejected("'key' is not a UUIDv7", metadataWith("key", key));
        }
        for (Object bytes : new Object[] {-1L, Payload.MAX_BYTES + 1L, 1.5, "9", true, Long.MAX_VALUE, 1e300}) {
            assertRejected("'bytes' is", metadataWith("bytes", bytes));
        }
        // The valid range is 1 to 1,000. The last value would be 1 if it were cast to an int.
        for (Object readers : new Object[] {0L, -1L, 1_001L, 1.5, "1", Long.MIN_VALUE, (1L << 32) + 1}) {
            assertRejected("'readers' is", metadataWith("readers", readers));
        }
        for (String name : List.of("in", "of", "key", "bytes")) {
            Map<String, Object> without = new HashMap<>(GOOD.toMetadata());
            without.remove(name);
            assertRejected("the field '" + name + "'", without);
        }
    }

    @Test
    void badReferenceIsNamedAndTheOthersRemainUsable() {
        // "b d" is an invalid name, and "bad" has an empty reference.
        Kanban kanban = kanbanWith(Map.of("image", GOOD.toMetadata(), "b d", GOOD.toMetadata(), "bad", Map.of()));
        assertThat(PayloadMetadata.get(kanban, "image")).isEqualTo(GOOD);
        assertThatExceptionOfType(BadReference.class)
                .isThrownBy(() -> PayloadMetadata.get(kanban, "bad"))
                .withMessage("its payload 'bad' has a bad reference: the field 'in' must be 'cache' or 'file'");
        assertThatExceptionOfType(BadReference.class).isThrownBy(() -> PayloadMetadata.get(kanban, "b d"));
        assertThatExceptionOfType(BadReference.class).isThrownBy(() -> PayloadMetadata.allReferences(kanban));
        // unused() lists the payloads to free after handling, and skips the bad references.
        assertThat(Payloads.unused(kanban, List.of())).containsExactly(GOOD);
        // Asking for an absent payload is the caller's error, not a bad reference.
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PayloadMetadata.get(kanban, "other"))
                .withMessageContaining("no payload 'other'")
                .withMessageContaining("image");
        assertThatIllegalArgumentException().isThrownBy(() -> PayloadMetadata.get(Kanban.empty(), "image"));
        assertThat(PayloadMetadata.allReferences(Kanban.empty())).isEmpty();
        // A text in place of the map of references counts as no payloads.
        Kanban none = Kanban.of(Map.of(PayloadMetadata.METADATA_KEY, "none"));
        assertThatIllegalArgumentException().isThrownBy(() -> PayloadMetadata.get(none, "image"));
        assertThat(PayloadMetadata.allReferences(none)).isEmpty();
        assertThat(PayloadMetadata.allReferences(PayloadMetadata.withReferences(none, Map.of("image", GOOD))))
                .isEqualTo(Map.of("image", GOOD));
        assertThat(Payloads.unused(none, List.of())).isEmpty();
    }

    @Test
    void kanbanMayHaveAtMostAHundredPayloads() {
        Map<String, Object> hundred = new LinkedHashMap<>();
        for (int i = 0; i < 100; i++) {
            hundred.put("p" + i, GOOD.toMetadata());
        }
        assertThat(PayloadMetadata.allReferences(kanbanWith(hundred))).hasSize(100);
        // Replacing a payload does not add one.
        assertThat(PayloadMetadata.withReferences(kanbanWith(hundred), Map.of("p7", GOOD)))
                .isNotNull();
        assertThatExceptionOfType(BadKanban.class)
                .isThrownBy(() -> PayloadMetadata.withReferences(kanbanWith(hundred), Map.of("more", GOOD)))
                .withMessageContaining("100 payloads at most");
        // In a received kanban with 101 payloads, none is readable or freed.
        hundred.put("more", GOOD.toMetadata());
        assertThatExceptionOfType(BadReference.class).isThrownBy(() -> PayloadMetadata.get(kanbanWith(hundred), "p7"));
        assertThat(Payloads.unused(kanbanWith(hundred), List.of())).isEmpty();
    }

    @Test
    void payloadReferencedByAnOutputCountsAsForwarded() {
        PayloadReference other = new PayloadReference(Place.CACHE, "camera_2", KEY, 9, 2);
        Map<String, Object> received = new LinkedHashMap<>();
        received.put("image", GOOD.toMetadata());
        received.put("again", GOOD.toMetadata());
        received.put("other", other.toMetadata());
        received.put("file", GOOD.withPlace(Place.FILE).toMetadata());
        // The output refers to GOOD under another name. The same key with another writer or place is another payload.
        List<@Nullable Object> named = List.of(Map.of("renamed", GOOD.toMetadata(), "bad", 1));
        assertThat(Payloads.unused(kanbanWith(received), named)).containsExactly(other, GOOD.withPlace(Place.FILE));
        assertThat(Payloads.unused(kanbanWith(received), List.of()))
                .containsExactly(GOOD, other, GOOD.withPlace(Place.FILE));
    }

    @Test
    void attachedPayloadsOverrideThoseInTheMetadata() {
        PayloadReference other = new PayloadReference(Place.FILE, "camera_2", KEY, 1, 1);
        Kanban kanban = kanbanWith(Map.of("image", GOOD.toMetadata(), "more", GOOD.toMetadata()));
        Attachment attachment = attach(kanban, Map.of("image", other, "own", Payload.of(new byte[3])));
        assertThat(PayloadMetadata.allReferences(attachment.kanban()))
                .containsEntry("image", other)
                .containsEntry("more", GOOD)
                .hasEntrySatisfying(
                        "own",
                        own -> assertThat(own)
                                .returns(Place.CACHE, PayloadReference::place)
                                .returns("watch_3", PayloadReference::of)
                                .returns(3L, PayloadReference::bytes)
                                .returns(1, PayloadReference::readers))
                .hasSize(3);
        assertThat(attachment.payloads())
                .containsEntry("own", Payload.of(new byte[3]))
                .containsEntry("more", GOOD);
    }

    @Test
    void requestedPlaceOrElseTheSizeDecidesWhereAPayloadIsStored() {
        // The arguments are the requested place, the payload's size, and the size limit for the cache (0 disables it).
        assertThat(Attachment.choosePlace(null, 100, 100)).isEqualTo(Place.CACHE);
        assertThat(Attachment.choosePlace(null, 101, 100)).isEqualTo(Place.FILE);
        assertThat(Attachment.choosePlace(null, 0, 0)).isEqualTo(Place.FILE);
        assertThat(Attachment.choosePlace(Place.CACHE, 101, 100)).isEqualTo(Place.CACHE);
        assertThat(Attachment.choosePlace(Place.FILE, 1, 100)).isEqualTo(Place.FILE);
    }

    @Test
    void attachmentRejectsInvalidNamesSizesAndReaderCounts() {
        // A name has 1 to 64 ASCII characters, without spaces or slashes.
        for (String name : List.of("", "a b", "a/b", "ü", "x".repeat(65))) {
            assertThatExceptionOfType(BadKanban.class)
                    .isThrownBy(() -> attach(Kanban.empty(), Map.of(name, Payload.of(new byte[0]))))
                    .withMessageContaining("'" + name + "'");
        }
        // A payload that is too large for the cache goes to a file, and is rejected only if it demands the cache.
        byte[] large = new byte[CacheSettings.MAX_VALUE + 1];
        assertThat(PayloadMetadata.allReferences(
                        attach(Kanban.empty(), Map.of("a", Payload.of(large))).kanban()))
                .hasEntrySatisfying(
                        "a", reference -> assertThat(reference.place()).isEqualTo(Place.FILE));
        assertThatExceptionOfType(BadKanban.class)
                .isThrownBy(() ->
                        attach(Kanban.empty(), Map.of("a", Payload.of(large).in(Place.CACHE))))
                .withMessageContaining("the cache accepts 16777216 at most");
        for (int readers : new int[] {0, 1_001}) {
            assertThatExceptionOfType(BadKanban.class)
                    .isThrownBy(() -> attach(
                            Kanban.empty(), Map.of("a", Payload.of(new byte[1]).forReaders(readers))))
                    .withMessageContaining("1 to 1000");
        }
    }

    private static Attachment attach(Kanban kanban, Map<String, Payload> payloads) {
        return Attachment.of(kanban, payloads, "watch_3", CacheSettings.PAYLOAD_IN_CACHE, Clock.systemUTC());
    }

    private static Kanban kanbanWith(Map<String, ?> payloads) {
        return Kanban.of(Map.of(PayloadMetadata.METADATA_KEY, payloads));
    }

    private static Map<String, Object> metadataWith(String name, Object value) {
        Map<String, Object> members = new HashMap<>(GOOD.toMetadata());
        members.put(name, value);
        return members;
    }

    private static void assertRejected(String reason, @Nullable Object value) {
        assertThatExceptionOfType(BadReference.class)
                .as("%s", value)
                .isThrownBy(() -> PayloadReference.fromMetadata(value))
                .withMessageContaining(reason);
    }
}
