package io.aion.sweeper.erase;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.Objects.requireNonNullElse;

import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.Person;
import io.aion.spring.erase.ServiceTimeRange;
import io.aion.sweeper.rules.RuleScope;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/**
 * Erases personal data from the journals of microservices. In a journal, AION's client library records a handler's
 * state and output kanban, as one JSON object per line (docs/clients/amqp.md, "The journal").
 *
 * <p>The client needs an output only until the output is sent, but does not remove it from the file. This class
 * overwrites such outputs in place, because the client may be appending, and would fail if the size of the file
 * changed.
 *
 * @param dataFolder AION's folder {@code Data}
 */
record HandlerJournals(Path dataFolder) {

    private static final JsonFactory JSON =
            JsonFactory.builder().disable(StreamReadFeature.AUTO_CLOSE_SOURCE).build();

    /**
     * Erases all sent outputs, whether or not they match. For a time range, only that microservice's journals are
     * affected; otherwise all journals are. A dry run changes nothing.
     *
     * @param onUnerasable receives a message for each journal in which matching data may remain
     */
    void erase(ErasureCriteria criteria, Consumer<String> onUnerasable) {
        String[] names = dataFolder.toFile().list();
        for (String name : names == null ? new String[0] : names) {
            Path folder = dataFolder.resolve(name).resolve(".state");
            String instancePath = RuleScope.DATA + "/" + name;
            boolean isAffected = !(criteria.span() instanceof ServiceTimeRange span)
                    || new RuleScope.Service(span.service()).covers(instancePath);
            if (isAffected && Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
                try {
                    if (erase(folder, criteria)) {
                        onUnerasable.accept(
                                "AION can't erase personal data from the state that a microservice saved in "
                                        + instancePath + "/.state: delete that folder, and restart the microservice");
                    }
                } catch (IOException e) {
                    onUnerasable.accept(
                            "could not erase personal data from the journal file in " + instancePath + "/.state: " + e);
                }
            }
        }
    }

    /**
     * Erases the sent outputs of one journal, and deletes any {@code journal.damaged}. Returns whether matching data
     * may remain.
     */
    private static boolean erase(Path folder, ErasureCriteria criteria) throws IOException {
        if (!criteria.dryRun()) {
            Files.deleteIfExists(folder.resolve("journal.damaged"));
        }
        // For a person, search for the ID. For a time range, treat all data of the microservice as matching, whatever
        // its time.
        Predicate<String> isFound = criteria.person() instanceof Person person
                ? person.new Search()::isFoundIn
                : _ -> criteria.span() != null;
        Predicate<String> matcher = text -> Person.matchesRawOrUnescaped(text, isFound);
        try (FileChannel file = FileChannel.open(folder.resolve("journal"), READ, WRITE, LinkOption.NOFOLLOW_LINKS)) {
            JournalContents contents = new JournalContents(matcher);
            contents.read(file);
            if (!criteria.dryRun() && !contents.sentBodies.isEmpty()) {
                // Sync before overwriting. If a power cut lost the record that marks an output as sent, the client
                // would send the overwritten output again.
                file.force(true);
                for (OutputBody body : contents.sentBodies) {
                    ByteBuffer text = ByteBuffer.allocate(body.length());
                    file.read(text, body.position());
                    file.write(ByteBuffer.wrap(redact(text.array())), body.position());
                }
                file.force(false);
            }
            return contents.hasMatchInState
                    || contents.unsentById.values().stream()
                            .flatMap(List::stream)
                            .anyMatch(OutputBody::isMatch);
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /**
     * Returns filler that replaces the content of a JSON string. A write may be interrupted, and a client drops all
     * records after a corrupt one. Any mix of old and new bytes must therefore be valid JSON. The filler is {@code f},
     * which is valid both after a backslash and as a hexadecimal digit. Each character keeps its length in UTF-8.
     */
    static byte[] redact(byte[] text) {
        byte[] result = text.clone();
        int previous = 0;
        for (int i = 0; i < text.length; i++) {
            int original = text[i] & 0xFF;
            // ASCII becomes 'f', except for a backslash that starts an escape. UTF-8 lead bytes stay. Continuation
            // bytes become 0x80, or 0xA0 where 0x80 would be invalid.
            if (original < 0x80 && (original != '\\' || previous == '\\')) {
                result[i] = 'f';
            } else if (original >= 0x80 && original < 0xC0) {
                result[i] = (byte) (previous == 0xE0 || previous == 0xF0 ? 0xA0 : 0x80);
            }
            previous = result[i] & 0xFF;
        }
        return result;
    }

    /**
     * The location of an output's JSON string in the journal, without the quotes.
     *
     * @param isMatch whether the output matches the erasure
     */
    private record OutputBody(long position, int length, boolean isMatch) {}

    /** The parsed content of one journal. */
    private static final class JournalContents {

        private final Predicate<String> matcher;
        private final Map<String, List<OutputBody>> unsentById = new HashMap<>();
        private final List<OutputBody> sentBodies = new ArrayList<>();
        /** Whether the handler's state or timers contain matching data, which this class can't erase. */
        private boolean hasMatchInState;

        JournalContents(Predicate<String> matcher) {
            this.matcher = matcher;
        }

        void read(FileChannel file) {
            List<OutputBody> bodies = new ArrayList<>();
            try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), Channels.newInputStream(file))) {
                for (JsonToken token = in.nextToken(); token != null; token = in.nextToken()) {
                    if (in.streamReadContext().inRoot()) {
                        bodies = new ArrayList<>();
                    } else if (token == JsonToken.VALUE_STRING) {
                        onString(in, bodies);
                    }
                }
            } catch (StreamReadException e) {
                // Stop at an incomplete record. The client is still writing it, or will move it aside at its next
                // start.
            }
        }

        /**
         * Handles one string of a journal record. A record with outputs has an ID in {@code /unsent/id}. The outputs
         * count as sent once a later record names that ID in {@code /sent}, or reuses the ID.
         *
         * @param recordBodies collects the bodies of the current record
         */
        private void onString(JsonParser in, List<OutputBody> recordBodies) {
            // The offset of the string's content, after the opening quote.
            long contentOffset = in.currentTokenLocation().getByteOffset() + 1;
            String text = in.getString();
            String path = in.streamReadContext().pathAsPointer().toString();
            if (path.startsWith("/state/") || path.startsWith("/timers/")) {
                hasMatchInState = hasMatchInState || matcher.test(in.currentName()) || matcher.test(text);
            } else if (path.equals("/unsent/id")) {
                sentBodies.addAll(requireNonNullElse(unsentById.put(text, recordBodies), List.of()));
            } else if (path.equals("/sent")) {
                sentBodies.addAll(requireNonNullElse(unsentById.remove(text), List.of()));
            } else if (path.endsWith("/body") && text.contains("\"")) {
                // A body is JSON text, and so contains quotes. A body without any has already been overwritten.
                recordBodies.add(new OutputBody(
                        contentOffset,
                        (int) (in.currentLocation().getByteOffset() - 1 - contentOffset),
                        matcher.test(text)));
            }
        }
    }
}
