package io.aion.rules.jsonata;

import java.time.ZoneId;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the functions of one evaluation share. The library calls them as static methods, so it reaches them as a scoped value. */
public final class CallContext {

    private static final ScopedValue<CallContext> CURRENT = ScopedValue.newInstance();

    /** Enough to read the longest text of a kanban several times. */
    private static final int MAX_READS = 20_000_000;

    final long time;
    final ZoneId zone;
    private int reads;

    /**
     * For one evaluation.
     *
     * @param time what {@code $millis()} gives
     * @param zone of times that name none; {@link java.time.ZoneOffset#UTC} if the file has no zone
     */
    public CallContext(long time, ZoneId zone) {
        this.time = time;
        this.zone = zone;
    }

    /** Runs the evaluation on this thread. */
    public @Nullable Object run(Supplier<@Nullable Object> evaluation) {
        return ScopedValue.where(CURRENT, this)
                .call(() -> Optional.ofNullable(evaluation.get()))
                .orElse(null);
    }

    static CallContext current() {
        return CURRENT.get();
    }

    /** A regular expression has looked at a character. */
    void countRead() {
        if (++reads > MAX_READS) {
            throw new Uncomputable("a regular expression takes more than " + MAX_READS
                    + " steps; say where each part ends, as in [^,]* instead of .*");
        }
    }
}
