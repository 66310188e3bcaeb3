package io.aion.ctl.api;

import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Waits for a call that changes something, for as long as AION is alive. AION carries such a call out also when its caller has given
 * up, so a time-out would report a failure that is none.
 *
 * @param say tells the person
 * @param note what is said once a call takes long
 */
record SlowChanges(Consumer<String> say, String note) {

    /** Copying and hashing 20 GB of models on an SD card takes about so long. */
    static final Duration LONGEST = Duration.ofMinutes(30);

    static final String MAY_STILL_HAPPEN = "AION may still carry this out; look before you repeat it";

    /**
     * Makes the call.
     *
     * @param everyMillis after each such time without an answer, {@code alive} must hold
     */
    HttpAnswer await(Supplier<HttpAnswer> call, int everyMillis, BooleanSupplier alive) {
        FutureTask<HttpAnswer> answer = new FutureTask<>(call::get);
        Thread.ofPlatform().daemon().start(answer);
        for (boolean first = true; ; first = false) {
            try {
                return answer.get(everyMillis, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (first) {
                    say.accept(note);
                }
                if (!alive.getAsBoolean() && !answer.isDone()) {
                    throw new Failure(ExitCode.UNREACHABLE, "AION has ceased to answer. " + MAY_STILL_HAPPEN);
                }
            } catch (ExecutionException e) {
                throw e.getCause() instanceof Failure failure ? failure : new IllegalStateException(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new Failure(ExitCode.INTERRUPTED, MAY_STILL_HAPPEN);
            }
        }
    }
}
