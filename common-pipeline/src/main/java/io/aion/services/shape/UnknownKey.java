package io.aion.services.shape;

import io.aion.services.Faults;
import io.aion.services.Spelling;
import io.aion.services.shape.Shape.Group;
import io.aion.services.shape.Shape.ListOf;
import io.aion.services.shape.Shape.MapOf;
import io.aion.services.yaml.ForeignSyntax;
import io.aion.services.yaml.Lookalikes;
import io.aion.services.yaml.MappingEntries.Entry;
import java.util.List;
import java.util.Optional;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;

/**
 * A key that is not in the table. Files of the original carry some, so that alone is a warning. One or two slips away from
 * a known key that is not given itself, it is an error: passing over a misspelt {@code nextService} would lose kanban
 * quietly. So is one for which the {@link KeyHints} have advice.
 */
public final class UnknownKey {

    private static final String MICROSERVICES = "microservices";

    private UnknownKey() {}

    public static void report(Entry entry, Group group, List<Entry> all, Faults faults) {
        String written = entry.key();
        Optional<ForeignSyntax> slip = ForeignSyntax.in(written);
        if (slip.isPresent()) {
            strange(entry, group, slip.get(), faults);
            return;
        }
        List<Key> free = group.keys().stream()
                .filter(key -> all.stream().noneMatch(other -> other.key().equals(key.name())))
                .toList();
        Optional<String> near =
                Spelling.nearest(written, free.stream().map(Key::name).toList());
        Optional<String> called = called(entry, group);
        boolean loses = near.isPresent() && Spelling.slip(written, near.get());
        // A file whose only microservices stand below 'services' would end all that run.
        boolean empties = called.equals(Optional.of(MICROSERVICES))
                && free.stream().anyMatch(key -> key.name().equals(MICROSERVICES));
        if (loses || empties) {
            faults.error(
                    entry.at(),
                    "unknown key '" + written + "' in " + group.title(),
                    ScalarReader.didYouMean(called.or(() -> near).orElseThrow()));
            return;
        }
        Optional<String> advice = group.hints().advice(written, group);
        if (advice.isPresent()) {
            faults.errorIfNew(
                    entry.at(),
                    "unknown key '" + ShapeReader.shortened(written) + "' in " + group.title()
                            + "; kanban would not go as it says",
                    called.map(ScalarReader::didYouMean).orElse(advice.get()));
            return;
        }
        String hint = called.or(() -> near)
                .map(ScalarReader::didYouMean)
                .or(() -> group.hints().elsewhere(written, entry.value() instanceof MappingNode, group))
                .orElse("");
        faults.warning(entry.at(), withoutEffect(written, group), hint);
    }

    /** Where every key counts. */
    static void refuse(Entry entry, Group group, Faults faults) {
        List<String> names = group.keys().stream().map(Key::name).toList();
        Optional<String> meant = called(entry, group).or(() -> Spelling.nearest(entry.key(), names));
        faults.error(
                entry.at(),
                "unknown key '" + ShapeReader.shortened(entry.key()) + "' in " + group.title(),
                ShapeReader.hint(
                        entry.key(),
                        meant.map(ScalarReader::didYouMean).orElse("there are " + String.join(", ", names))));
    }

    /** The key that other tools call so. */
    private static Optional<String> called(Entry entry, Group group) {
        return group.keys().stream()
                .filter(key -> key.alsoCalled().stream().anyMatch(entry.key()::equalsIgnoreCase))
                .filter(key -> fits(key.shape(), entry.value()))
                .map(Key::name)
                .findFirst();
    }

    /** One that is known without the strange character was meant; one with a blank around it belongs elsewhere. */
    private static void strange(Entry entry, Group group, ForeignSyntax slip, Faults faults) {
        String written = entry.key();
        String meant = slip.mended().replaceFirst(":.*", "").strip();
        boolean known = !slip.isComment() && group.keys().stream().anyMatch(key -> Spelling.slip(meant, key.name()));
        if (known || Lookalikes.around(written).isPresent()) {
            faults.error(
                    entry.at(),
                    "unknown key '" + ShapeReader.shortened(written) + "' in " + group.title(),
                    slip.hint());
        } else {
            faults.warning(entry.at(), withoutEffect(written, group), slip.hint());
        }
    }

    private static String withoutEffect(String written, Group group) {
        return "unknown key '" + ShapeReader.shortened(written) + "' in " + group.title() + "; it has no effect";
    }

    /** {@code device: cell-7} is another key's other name than {@code device: {cell-8: ...}}. */
    private static boolean fits(Shape shape, Node value) {
        boolean several = shape instanceof MapOf || shape instanceof Group || shape instanceof ListOf;
        return several || !(value instanceof MappingNode);
    }
}
