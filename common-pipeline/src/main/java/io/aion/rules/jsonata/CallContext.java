package io.aion.rules.jsonata;

import java.time.ZoneId;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state shared by the JSONata functions of one evaluation. It is passed as a scoped value, because the library
 * calls those functions as static methods.
 */
public final class CallContext {

    private static final ScopedValue<CallContext> CURRENT = ScopedValue.newInstance();

    /** The maximum number of character reads, which is enough to scan the longest string of a kanban several times. */
    private static final int MAX_CHARACTER_READS = 20_000_000;

    final long eventTime;
    final ZoneId zone;
    private int characterReads;

    /**
     * Creates the context for one evaluation.
     *
     * @param eventTime the kanban's time in epoch milliseconds, which {@code $millis()} returns
     * @param zone the default time zone; {@link java.time.ZoneOffset#UTC} if services.yml has none
     */
    public CallContext(long eventTime, ZoneId zone) {
        this.eventTime = eventTime;
        this.zone = zone;
    }

    /** Runs the evaluation on this thread, with this context as the {@link #current} one. */
    public @Nullable Object run(Supplier<@Nullable Object> evaluation) {
        // The Optional carries a null result through the call.
        return ScopedValue.where(CURRENT, this)
                .call(() -> Optional.ofNullable(evaluation.get()))
                .orElse(null);
    }

    static CallContext current() {
        return CURRENT.get();
    }

    /** Counts one character read by a regular expression. */
    void countRead() {
        if (++characterReads > MAX_CHARACTER_READS) {
            throw new UncomputableException("a regular expression takes more than " + MAX_CHARACTER_READS
                    + " steps; make the pattern more specific, as in [^,]* instead of .*");
        }
    }
}
