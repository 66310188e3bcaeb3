package io.aion.replicator.trend;

import io.aion.replicator.trend.TagReader.Reading;
import io.aion.replicator.trend.TrendLine.Sample;
import io.aion.rules.Limit;
import io.aion.rules.PartialReadings;
import io.aion.rules.TagValues;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Builds and reads the summary of one machine in one period of the log. A reading also concerns the tags that it
 * lacks, so a tag that appears later first gets the samples that it has missed.
 *
 * <p>The summary is a series of compressed blocks, each after its length. The first block has the tags' names. Each
 * further one has a few {@link TagSummary}s, so that a trend need not inflate all tags.
 */
final class MachineSummary {

    private static final int TAGS_PER_BLOCK = 16;
    private static final int MAX_NAME_LENGTH = 1_000;
    /** The approximate heap size of a sample, or of a set's entry without its text. */
    private static final int ENTRY_BYTES = 64;

    /** Limits the heap that the summaries of several machines take while they are built. */
    static final class Budget {
        /** Twice the size of a tag list. */
        private int tags = 10_000;

        private int bytes = 12 << 20;

        /** For the history that a tag needs if it appears later. Most tags appear within a period's first minute. */
        private int historyBytes = 4 << 20;
    }

    /**
     * The summary of one tag.
     *
     * @param sendsOnlyChanges whether the machine's connector has a deadband
     */
    record Content(List<Sample> samples, boolean sendsOnlyChanges) {}

    private record Tag(int index, TagReader reader, TagSummary summary) {}

    private final Budget budget;
    private final Map<String, Tag> tags = new LinkedHashMap<>();
    /** The tags that each top-level field of a reading may contain. */
    private final Map<Object, List<Tag>> tagsByField = new HashMap<>();
    /** The samples that the readings so far imply for a tag that none of them contains. */
    private final List<Sample> omittedSamples = new ArrayList<>();
    /** The top-level fields of the readings so far. */
    private final Set<Object> seenFields = new HashSet<>();

    /** Whether those two cover all readings so far. If not, a new tag gets no summary. */
    private boolean hasWholeHistory = true;

    private boolean sendsOnlyChanges;

    MachineSummary(Budget budget) {
        this.budget = budget;
    }

    static String keyOf(String service, String machine) {
        return service + "\n" + machine;
    }

    /** Adds the next reading in the order of the log. */
    void add(Reading reading) throws IOException {
        sendsOnlyChanges |= reading.partial() != null;
        for (var field : reading.metadata().entrySet()) {
            addTag(field.getKey(), field.getKey().equals("machine") ? reading.minor() : field.getValue());
        }
        // A partial reading has few fields, so look up their tags instead of searching it for each tag.
        boolean[] isMentioned = new boolean[tags.size()];
        for (Object field : reading.fields()) {
            for (Tag tag : tagsByField.getOrDefault(field, List.of())) {
                isMentioned[tag.index()] = true;
            }
        }
        for (Tag tag : tags.values()) {
            if ((isMentioned[tag.index()] ? tag.reader().read(reading) : reading.omitted()) instanceof Sample sample) {
                addSample(tag, sample);
            }
        }
        hasWholeHistory &= budget.historyBytes >= 0;
        if (hasWholeHistory) {
            for (Object field : reading.fields()) {
                budget.historyBytes -=
                        seenFields.add(field) ? ENTRY_BYTES + field.toString().length() : 0;
            }
            if (reading.omitted() instanceof Sample sample) {
                omittedSamples.add(sample);
                budget.historyBytes -= ENTRY_BYTES;
            }
        }
    }

    private void addTag(String name, @Nullable Object value) throws IOException {
        if (value instanceof Map<?, ?> members) {
            String prefix = name.equals("machine") ? "" : name + ".";
            for (var member : members.entrySet()) {
                addTag(prefix + member.getKey(), member.getValue());
            }
        } else if (!tags.containsKey(name)
                && budget.tags > 0
                && name.length() <= MAX_NAME_LENGTH
                && TagValues.isTag(name)) {
            budget.tags--;
            Tag tag = new Tag(tags.size(), new TagReader(name, true), new TagSummary());
            tags.put(name, tag);
            for (String field : tag.reader().rootFields) {
                tagsByField.computeIfAbsent(field, _ -> new ArrayList<>()).add(tag);
            }
            // An earlier reading with the tag's parent or alias may say more about the tag than the omitted samples do.
            if (!hasWholeHistory || tag.reader().rootFields.stream().anyMatch(seenFields::contains)) {
                tag.summary().abandon();
            }
            for (Sample sample : omittedSamples) {
                addSample(tag, sample);
            }
        }
    }

    private void addSample(Tag tag, Sample sample) throws IOException {
        if (budget.bytes < 0) {
            tag.summary().abandon();
        }
        budget.bytes -= tag.summary().add(sample);
    }

    byte[] finish() throws IOException {
        ByteArrayOutputStream summary = new ByteArrayOutputStream();
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(block);
        out.writeBoolean(sendsOnlyChanges);
        out.writeInt(tags.size());
        for (String name : tags.keySet()) {
            out.writeUTF(name);
        }
        for (Tag tag : tags.values()) {
            if (tag.index() % TAGS_PER_BLOCK == 0) {
                moveBlock(block, summary);
            }
            tag.summary().finish(out);
        }
        moveBlock(block, summary);
        return summary.toByteArray();
    }

    private static void moveBlock(ByteArrayOutputStream block, ByteArrayOutputStream summary) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (var out = new DeflaterOutputStream(compressed)) {
            block.writeTo(out);
        }
        block.reset();
        new DataOutputStream(summary).writeInt(compressed.size());
        compressed.writeTo(summary);
    }

    /** Returns a tag's samples in the order of the log, or null if they can only be taken from the readings. */
    static @Nullable Content read(byte[] summary, TagReader tag) throws IOException {
        DataInputStream head = inflateBlock(summary, 0);
        boolean sendsOnlyChanges = head.readBoolean();
        List<String> names = new ArrayList<>();
        for (int count = head.readInt(); count > 0; count--) {
            names.add(head.readUTF());
        }
        // The tag may be another name of a field, as DB1.temp is of DB1_temp, or one of its bits.
        List<String> sources = names.contains(tag.field)
                ? List.of(tag.field)
                : names.stream()
                        .filter(name -> tag.rootFields.contains(PartialReadings.rootField(name)))
                        .toList();
        if (sources.size() != 1) {
            return null;
        }
        String source = sources.getFirst();
        int index = names.indexOf(source);
        DataInputStream block = inflateBlock(summary, 1 + index / TAGS_PER_BLOCK);
        for (int skipped = 0; skipped < index % TAGS_PER_BLOCK; skipped++) {
            TagSummary.skip(block);
        }
        List<Sample> samples = TagSummary.read(block);
        if (samples != null && !source.equals(tag.field) && !source.equals(Limit.fieldOf(tag.field))) {
            samples = bitsOf(samples, source, tag);
        }
        return samples == null ? null : new Content(samples, sendsOnlyChanges);
    }

    /** Takes a bit from the samples of its word. Returns null unless each sample has one exact number. */
    private static @Nullable List<Sample> bitsOf(List<Sample> words, String word, TagReader tag) {
        List<Sample> bits = new ArrayList<>();
        for (Sample sample : words) {
            boolean isExact = sample.state() == null && sample.min() == sample.max() && Math.abs(sample.min()) < 0x1p53;
            Sample bit =
                    sample.unchanged() ? sample : isExact ? tag.read(Reading.of(0, Map.of(word, sample.min()))) : null;
            if (bit == null) {
                return null;
            }
            bits.add(sample.unchanged() ? sample : sample.withValueOf(bit));
        }
        return bits;
    }

    private static DataInputStream inflateBlock(byte[] summary, int index) throws IOException {
        DataInputStream blocks = new DataInputStream(new ByteArrayInputStream(summary));
        for (int skipped = 0; skipped < index; skipped++) {
            blocks.skipNBytes(blocks.readInt());
        }
        try (var block = new InflaterInputStream(new ByteArrayInputStream(blocks.readNBytes(blocks.readInt())))) {
            return new DataInputStream(new ByteArrayInputStream(block.readAllBytes()));
        }
    }
}
