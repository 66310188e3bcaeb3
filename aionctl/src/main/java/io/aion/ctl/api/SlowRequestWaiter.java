package io.aion.ctl.api;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Waits for a modifying request as long as AION is alive, up to {@link #MAX_WAIT}. AION completes such a request even
 * if the client disconnects, so a short timeout would wrongly report a failure.
 *
 * @param notePrinter prints a message for the user
 * @param note the message to print once if a request is slow
 */
record SlowRequestWaiter(Consumer<String> notePrinter, String note) {

    /**
     * The maximum wait, which {@link AionApi} sets as the request's read timeout. Copying and hashing 20 GB of models
     * on an SD card takes about this long.
     */
    static final Duration MAX_WAIT = Duration.ofMinutes(30);

    static final String OUTCOME_UNKNOWN_HINT =
            "AION may still complete the request. Check whether it took effect before you repeat the command";

    /**
     * Sends the request, and waits for its response.
     *
     * @param pollIntervalMillis the interval at which {@code isAlive} is checked
     */
    ApiResponse await(Supplier<ApiResponse> request, int pollIntervalMillis, BooleanSupplier isAlive) {
        FutureTask<ApiResponse> response = new FutureTask<>(request::get);
        Thread.ofPlatform().daemon().start(response);
        for (boolean isFirstPoll = true; ; isFirstPoll = false) {
            try {
                return response.get(pollIntervalMillis, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (isFirstPoll) {
                    notePrinter.accept(note);
                }
                if (!isAlive.getAsBoolean() && !response.isDone()) {
                    throw new CommandFailedException(
                            ExitCode.UNREACHABLE, "AION has stopped responding. " + OUTCOME_UNKNOWN_HINT);
                }
            } catch (ExecutionException e) {
                throw e.getCause() instanceof CommandFailedException failure
                        ? failure
                        : new IllegalStateException(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CommandFailedException(ExitCode.INTERRUPTED, OUTCOME_UNKNOWN_HINT);
            }
        }
    }
}
