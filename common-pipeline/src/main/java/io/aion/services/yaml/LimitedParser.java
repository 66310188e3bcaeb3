package io.aion.services.yaml;

import io.aion.services.FilePosition;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;

/**
 * Wraps SnakeYAML's parser to reject deep nesting, excessive aliases and type tags. SnakeYAML has similar limits, but
 * its errors have no line number.
 */
public final class LimitedParser implements Parser {

    /** The maximum nesting depth. Valid files have about 8 levels. */
    static final int MAX_DEPTH = 30;
    /**
     * The maximum number of aliases, enough for a few in each of a few hundred microservices. {@link AliasCheck} limits
     * their expansion.
     */
    static final int MAX_ALIASES = 1_000;

    private final Parser parser;
    private int depth;
    private int aliasCount;

    LimitedParser(Parser parser) {
        this.parser = parser;
    }

    /** Converts SnakeYAML's zero-based mark to a one-based position. */
    public static FilePosition positionOf(Mark mark) {
        return new FilePosition(mark.getLine() + 1, mark.getColumn() + 1);
    }

    @Override
    public boolean checkEvent(Event.ID choice) {
        return parser.checkEvent(choice);
    }

    @Override
    public Event peekEvent() {
        return parser.peekEvent();
    }

    @Override
    public Event getEvent() {
        Event event = parser.getEvent();
        FilePosition position = positionOf(event.getStartMark());
        switch (event) {
            case CollectionStartEvent start -> {
                rejectTag(start.getTag(), position);
                if (++depth > MAX_DEPTH) {
                    throw new InvalidYamlException(
                            position, "the YAML is nested deeper than " + MAX_DEPTH + " levels", "");
                }
            }
            case ScalarEvent scalar -> rejectTag(scalar.getTag(), position);
            case AliasEvent alias -> {
                if (++aliasCount > MAX_ALIASES) {
                    throw new InvalidYamlException(
                            position,
                            "the file has more than " + MAX_ALIASES + " YAML aliases, such as *" + alias.getAnchor(),
                            "replace the aliases with their values");
                }
            }
            default -> {
                if (event.is(Event.ID.SequenceEnd) || event.is(Event.ID.MappingEnd)) {
                    depth--;
                }
            }
        }
        return event;
    }

    private static void rejectTag(@org.jspecify.annotations.Nullable String tag, FilePosition position) {
        if (tag != null && tag.startsWith("!")) {
            // Don't show the tag. It is most likely an unquoted value that starts with '!', and may be a secret.
            throw new InvalidYamlException(
                    position,
                    "a word after '!' is a YAML tag, which is not supported",
                    "a text that begins with '!' needs quotes");
        }
        if (tag != null) {
            throw new InvalidYamlException(position, "the tag " + tag + " is not supported", "remove it");
        }
    }
}
