package io.aion.rules;

import java.util.Map;
import java.util.Optional;

/**
 * Identifies an entry in the state of a {@link LimitRule}. No other class knows how the key is stored as a
 * {@linkplain #name name}. That format must not change, because other releases read it after an upgrade or a rollback.
 *
 * @param subject the {@linkplain Limit#key limit} of an alarm, or the sender of a clock
 */
record LimitEntryKey(Kind kind, String subject, Machine machine) {

    enum Kind {
        /** The pending or raised alarm of one limit. */
        ALARM("limit "),
        /** The time and status of the last reading from one sender. */
        CLOCK("clock ");

        private final String prefix;

        Kind(String prefix) {
            this.prefix = prefix;
        }

        /** Returns whether an entry may be of this kind. That is much cheaper than parsing its name. */
        boolean mayName(String entryName) {
            return entryName.startsWith(prefix);
        }
    }

    /** The part of the key that all entries of one machine share. */
    record Machine(String seriesName) {

        /** Creates the key for the field that identifies a machine, with its value. An unnamed machine has no field. */
        static Machine of(SeriesGrouping series, Map<String, Object> group) {
            return new Machine(series.entryName(group));
        }

        static Machine named(SeriesGrouping series, String name) {
            return of(series, name.isEmpty() ? Map.of() : Map.of(series.by(), name));
        }

        LimitEntryKey alarm(String limitKey) {
            return new LimitEntryKey(Kind.ALARM, limitKey, this);
        }

        /** Includes the source, because two connectors may send different tags of one machine. */
        LimitEntryKey clock(RuleInput input) {
            String source = MachineId.sourceOf(input.metadata(), input.sender());
            String sender = source.equals(input.sender()) ? source : input.sender() + " " + source;
            return new LimitEntryKey(Kind.CLOCK, sender.replace('\n', ' '), this);
        }

        /** Returns whether the key was created with these {@code by} and {@code time} settings. */
        boolean belongsTo(SeriesGrouping series) {
            return seriesName.startsWith(series.entryPrefix());
        }

        Map<String, Object> group() {
            return SeriesGrouping.groupOfEntry(seriesName);
        }
    }

    /** Returns empty for any other entry, such as a shelf, or an alarm from before the rule had {@code limits}. */
    static Optional<LimitEntryKey> parse(String name) {
        Kind kind = Kind.ALARM.mayName(name) ? Kind.ALARM : Kind.CLOCK;
        int end = name.indexOf('\n');
        return kind.mayName(name) && end >= 0
                ? Optional.of(new LimitEntryKey(
                        kind, name.substring(kind.prefix.length(), end), new Machine(name.substring(end + 1))))
                : Optional.empty();
    }

    String name() {
        return kind.prefix + subject + "\n" + machine.seriesName;
    }

    /** Returns the name of the entry that exists while an operator has shelved this alarm. */
    String shelfName() {
        return AlarmTransition.SHELF_PREFIX + name();
    }
}
