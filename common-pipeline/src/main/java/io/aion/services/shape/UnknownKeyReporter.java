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
 * Reports an unknown key in a configuration file. Normally this is a warning, because files for aion-core, AION's
 * predecessor, contain such keys.
 *
 * <p>It is an error if the key looks like a typo of a known key that is missing, since ignoring a misspelled
 * {@code nextService} would silently lose kanban. It is also an error if {@link KeyHints} recognizes the key as a
 * feature that AION does not have. In a strict group, every unknown key is an error.
 */
public final class UnknownKeyReporter {

    private static final String MICROSERVICES_KEY = "microservices";

    private UnknownKeyReporter() {}

    /**
     * Adds an error or a warning for the unknown {@code entry} of a YAML mapping. {@code siblings} holds the mapping's
     * entries, and {@code group} defines the keys that it may have.
     */
    public static void report(Entry entry, Group group, List<Entry> siblings, Faults faults) {
        String name = entry.key();
        Optional<ForeignSyntax> syntax = ForeignSyntax.find(name);
        if (syntax.isPresent()) {
            reportForeignSyntax(entry, group, syntax.get(), faults);
            return;
        }
        List<Key> absentKeys = group.keys().stream()
                .filter(key -> siblings.stream().noneMatch(other -> other.key().equals(key.name())))
                .toList();
        Optional<String> nearestKey =
                Spelling.nearest(name, absentKeys.stream().map(Key::name).toList());
        Optional<String> synonymMatch = findBySynonym(entry, group);
        boolean isTypo = nearestKey.isPresent() && Spelling.isTypoOf(name, nearestKey.get());
        // A file with 'services' instead of 'microservices' would stop all microservices.
        boolean wouldStopAll = synonymMatch.equals(Optional.of(MICROSERVICES_KEY))
                && absentKeys.stream().anyMatch(key -> key.name().equals(MICROSERVICES_KEY));
        if (isTypo || wouldStopAll) {
            faults.error(
                    entry.position(),
                    unknownKey(entry, group),
                    ScalarReader.didYouMean(synonymMatch.or(() -> nearestKey).orElseThrow()));
            return;
        }
        Optional<String> advice = group.hints().advice(name, group);
        if (advice.isPresent()) {
            // This stays a warning for a file that an earlier release has accepted.
            faults.errorIfNew(
                    entry.position(),
                    unknownKey(entry, group) + "; if AION ignored it, kanban would not be routed as intended",
                    synonymMatch.map(ScalarReader::didYouMean).orElse(advice.get()));
            return;
        }
        String hint = synonymMatch
                .or(() -> nearestKey)
                .map(ScalarReader::didYouMean)
                .or(() -> group.hints().placementHint(name, entry.value() instanceof MappingNode, group))
                .orElse("");
        faults.warning(entry.position(), noEffectMessage(entry, group), hint);
    }

    /** Reports an unknown key as an error. Use this for a strict group, in which ignoring any key would be harmful. */
    static void reportStrict(Entry entry, Group group, Faults faults) {
        List<String> names = group.keys().stream().map(Key::name).toList();
        Optional<String> suggestion = findBySynonym(entry, group).or(() -> Spelling.nearest(entry.key(), names));
        faults.error(
                entry.position(),
                unknownKey(entry, group),
                ShapeReader.hint(
                        entry.key(),
                        suggestion
                                .map(ScalarReader::didYouMean)
                                .orElse("the valid keys are " + String.join(", ", names))));
    }

    /** Returns the known key of which the entry's key is a synonym, such as {@code scale} for {@code replicas}. */
    private static Optional<String> findBySynonym(Entry entry, Group group) {
        return group.keys().stream()
                .filter(key -> key.synonyms().stream().anyMatch(entry.key()::equalsIgnoreCase))
                .filter(key -> fits(key.shape(), entry.value()))
                .map(Key::name)
                .findFirst();
    }

    /**
     * Reports a key with non-YAML syntax, such as a full-width colon. This is an error if the corrected key resembles a
     * known key, or if the key starts or ends with an unusual space. Otherwise it is a warning.
     */
    private static void reportForeignSyntax(Entry entry, Group group, ForeignSyntax syntax, Faults faults) {
        String name = entry.key();
        String correctedKey = syntax.correctedText().replaceFirst(":.*", "").strip();
        boolean resemblesKnownKey = !syntax.isComment()
                && group.keys().stream().anyMatch(key -> Spelling.isTypoOf(correctedKey, key.name()));
        if (resemblesKnownKey || Lookalikes.findOuterBlank(name).isPresent()) {
            faults.error(entry.position(), unknownKey(entry, group), syntax.hint());
        } else {
            faults.warning(entry.position(), noEffectMessage(entry, group), syntax.hint());
        }
    }

    private static String noEffectMessage(Entry entry, Group group) {
        return unknownKey(entry, group) + "; it has no effect";
    }

    private static String unknownKey(Entry entry, Group group) {
        return "unknown key '" + ShapeReader.truncate(entry.key()) + "' in " + group.title();
    }

    /**
     * Returns whether a value suits a shape, so that {@code device: cell-7} and {@code device: {cell-8: ...}} get
     * different suggestions.
     */
    private static boolean fits(Shape shape, Node value) {
        boolean isCollection = shape instanceof MapOf || shape instanceof Group || shape instanceof ListOf;
        return isCollection || !(value instanceof MappingNode);
    }
}
