package io.aion.send.files;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Limits how long a connection waits for a disk, because the transfers to all instances share that connection. A call
 * to a hung disk cannot be interrupted, so each call runs on another thread. While a call is overdue, further calls for
 * the same instance (the <em>owner</em> of the files) fail at once.
 */
public final class DiskWatchdog {

    /** Longer than a busy memory card usually stalls. A false alarm only makes the sender resume the transfer. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Thrown if a disk has not responded in time. The call may still be running. */
    public static final class DiskTimeoutException extends IOException {
        private DiskTimeoutException(String owner) {
            super("the disk that holds Data/" + owner + " on the receiving device has not responded for "
                    + TIMEOUT.toSeconds() + " s; check that disk");
        }
    }

    /** Platform threads, because a hung call would occupy the carrier of a virtual thread. Idle threads expire. */
    private final Executor threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("disk-call-", 0).factory());

    private final Map<CompletableFuture<?>, String> ownersByOverdueCall = new ConcurrentHashMap<>();

    /**
     * Runs a call and returns its result.
     *
     * @param onLateResult receives a result that arrives after the timeout
     * @throws DiskTimeoutException if this call or an earlier one for the owner is overdue
     */
    public <T> T call(String owner, DiskCall<T> call, Consumer<T> onLateResult) throws IOException {
        if (ownersByOverdueCall.containsValue(owner)) {
            throw new DiskTimeoutException(owner);
        }
        CompletableFuture<T> result = CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return call.call();
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                threads);
        try {
            return watch(owner, result).join();
        } catch (CompletionException e) {
            result.thenAcceptAsync(onLateResult, threads);
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        }
    }

    /** Runs a task even if the disk hangs. Waits for the task up to the timeout, but not while a call is overdue. */
    public void run(String owner, Runnable task) {
        CompletableFuture<Void> result = watch(owner, CompletableFuture.runAsync(task, threads));
        if (!ownersByOverdueCall.containsValue(owner)) {
            result.exceptionally(_ -> null).join();
        }
    }

    /** Returns a copy of a running call's result, which fails with {@link DiskTimeoutException} once it is overdue. */
    public <T> CompletableFuture<T> watch(String owner, CompletableFuture<T> call) {
        return call.copy().orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).exceptionallyCompose(failure -> {
            if (!(failure instanceof TimeoutException)) {
                return call;
            }
            ownersByOverdueCall.put(call, owner);
            call.whenComplete((_, _) -> ownersByOverdueCall.remove(call));
            return CompletableFuture.failedFuture(new DiskTimeoutException(owner));
        });
    }
}
