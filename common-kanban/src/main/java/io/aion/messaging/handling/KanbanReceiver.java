package io.aion.messaging.handling;

import io.aion.cache.PayloadReference;
import io.aion.cache.Payloads;
import io.aion.messaging.Handler;
import io.aion.messaging.ReaderSettings;
import io.aion.messaging.ReaderStats;
import io.aion.messaging.ReceiverSettings;
import io.aion.messaging.connection.Backoff;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.Receipt;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.messaging.receiving.QueueDelivery;
import io.aion.messaging.sending.OutputSender;
import io.aion.threads.Threads;
import io.aion.topology.Names;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls a handler for each kanban of a queue, in order, and publishes its outputs. It acknowledges a kanban when the
 * outputs are confirmed; meanwhile the handler works on the next one. For a kanban without an output, it sends a
 * {@link Receipt}, which records in AION's log that the kanban was handled. It also calls the handler when one of the
 * handler's timers is due. Calls are never concurrent.
 *
 * <p>If the handler throws, the receiver calls it again. The kanban is not requeued, because that would break the
 * order. After the last attempt, the kanban moves to the dead-letter queue with the reason. An outage of the
 * handler's remote system does not count as a failed attempt.
 *
 * <p>The handler's stored values and timers form its {@link DurableState}. Changes to that state are committed together
 * with the outputs, so after a crash the receiver resends those outputs instead of calling the handler again.
 */
public final class KanbanReceiver implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(KanbanReceiver.class);
    private static final Duration INTERRUPT_TIMEOUT = Duration.ofSeconds(2);
    /** How long a timer is delayed, so that an earlier kanban that is still in transit comes first. */
    private static final Duration TIMER_DELAY = Duration.ofSeconds(1);

    private static final Duration FIRST_OUTAGE_PAUSE = Duration.ofMillis(100);
    /** The longest delay until the end of an outage is noticed. */
    private static final Duration LONGEST_OUTAGE_PAUSE = Duration.ofSeconds(5);

    private static final long TIMER_POLL_INTERVAL_MILLIS = 200;

    private final OutputSender sender;
    private final ReceiverSettings settings;
    private final Handler handler;
    private final Payloads payloads;
    private final Clock clock;
    private final KanbanOutputs outputRouter;
    private final HandlerLock handlerLock = new HandlerLock();
    private final CountDownLatch stopSignal = new CountDownLatch(1);
    /** The kanban in the handler, if it is a redelivery. */
    private final AtomicReference<QueueDelivery> currentRedelivery = new AtomicReference<>();

    private final OutputPublisher publisher;
    private final HandlerRetries retries;
    private final ProgressSender progressSender;
    private final OutageReporter outage;
    private final CrashMarks crashMarks;
    private final DurableState state;
    private final KanbanReader reader;
    /**
     * Completes at the end of the constructor, because the first kanban may arrive before {@link #reader} is assigned.
     */
    private final CompletableFuture<Void> constructed = new CompletableFuture<>();

    private final AtomicBoolean timersStarted = new AtomicBoolean();
    private volatile boolean handlerInterrupted;

    private KanbanReceiver(
            BrokerConnection connection,
            OutputSender sender,
            String queue,
            ReceiverSettings settings,
            Handler handler,
            Payloads payloads,
            Clock clock,
            Duration receiptDelay) {
        this.sender = sender;
        this.settings = settings;
        this.handler = handler;
        this.payloads = payloads;
        this.clock = clock;
        outputRouter = new KanbanOutputs(settings);
        progressSender = new ProgressSender(sender.sender(), settings);
        outage = new OutageReporter(progressSender);
        crashMarks = new CrashMarks(settings.marks());
        state = new DurableState(settings);
        publisher = new OutputPublisher(
                sender, outputRouter, new ReceiptSender(sender.sender(), settings, receiptDelay), state);
        retries = new HandlerRetries(settings, state, stopSignal, KanbanReceiver.class);
        // With null, the reader opens its own sender for dead letters, so a full dead-letter queue blocks no output.
        reader = KanbanReader.open(connection, null, queue, settings.reader(), this::onDelivery, clock);
        startTimerThreadIfNeeded();
        constructed.complete(null);
    }

    /**
     * Starts handling kanban in the background. If RabbitMQ or the queue is unavailable, the receiver keeps retrying in
     * the background.
     *
     * @param connection the connection for receiving
     * @param sender sends the outputs on another connection; it should wait for missing exchanges
     * @param payloads this instance's payloads, which the caller closes after this receiver
     * @param receiptDelay how long a receipt may wait, so that it can cover several kanban
     */
    public static KanbanReceiver open(
            BrokerConnection connection,
            OutputSender sender,
            String queue,
            ReceiverSettings settings,
            Handler handler,
            Payloads payloads,
            Clock clock,
            Duration receiptDelay) {
        return new KanbanReceiver(connection, sender, queue, settings, handler, payloads, clock, receiptDelay);
    }

    /** Returns the reader's counters. */
    public ReaderStats stats() {
        return reader.stats();
    }

    /** Returns whether the queue is currently being consumed. */
    public boolean isReading() {
        return reader.isReading();
    }

    /** See {@link KanbanReader#awaitIdle}. */
    public boolean awaitIdle(Duration idleTime) throws InterruptedException {
        return reader.awaitIdle(idleTime);
    }

    /**
     * Stops receiving, and waits up to {@link ReaderSettings#stopWait()} for the handler and the confirms. A handler
     * that is still running is then interrupted. Its kanban is redelivered, and so is a kanban that fails during the
     * shutdown. A shutdown thus never causes a dead letter.
     */
    @Override
    public synchronized void close() {
        if (isStopping()) {
            return;
        }
        stopSignal.countDown();
        QueueDelivery current = currentRedelivery.get();
        if (current != null) {
            // Remove the crash mark: a kill during the shutdown must not count against this kanban.
            crashMarks.removeMark(current.trail().id());
        }
        // An attempt during an outage is probably blocked on the unreachable system, so do not wait for its timeout.
        outage.ifActive(this::interruptHandler);
        long startNanos = System.nanoTime();
        reader.close();
        // Also wait for a timer call, which the reader does not track.
        handlerLock.awaitUnlocked(settings.reader().stopWait().minusNanos(System.nanoTime() - startNanos));
        if (interruptHandler() && !handlerLock.awaitUnlocked(INTERRUPT_TIMEOUT)) {
            LOG.warn(
                    "the handler of {} did not stop when it was interrupted at shutdown. RabbitMQ will redeliver the kanban that it was handling",
                    instanceName());
        }
        state.sync();
    }

    /** Interrupts the handler, and returns whether it was running. */
    private boolean interruptHandler() {
        Thread handlerThread = handlerLock.owner();
        if (handlerThread != null) {
            handlerInterrupted = true;
            handlerThread.interrupt();
        }
        return handlerThread != null;
    }

    /**
     * Handles a delivery, unless its state changes are already committed. Timers that are due before the kanban's event
     * time fire first.
     */
    private void onDelivery(QueueDelivery kanban) {
        handlerLock.runExclusively(() -> {
            if (state.wasHandled(kanban)) {
                kanban.acknowledge();
                return;
            }
            if (state.hasPendingWork()) {
                resendAndFireTimers(kanban.trail().time(clock), () -> true);
            }
            // A dry run, such as "aionctl test", advances its simulated time with tick messages. A tick only makes
            // timers fire, so it gets a receipt and no handler call.
            if (state.isTick(kanban)) {
                publisher.publish(kanban, List.of(), Micros.now(clock), Micros.now(clock));
            } else {
                handleWithCrashMark(kanban);
            }
            startTimerThreadIfNeeded();
        });
        if (kanban.isRedelivered()) {
            // Wait for the acknowledgement, so that a crash on the next kanban does not redeliver this one.
            kanban.awaitSettled();
        }
    }

    private void startTimerThreadIfNeeded() {
        if (state.needsPolling() && timersStarted.compareAndSet(false, true)) {
            Runnable pollTimers = () -> {
                while (!isStopping()) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(TIMER_POLL_INTERVAL_MILLIS));
                    handlerLock.runExclusively(() ->
                            resendAndFireTimers(clock.instant().minus(TIMER_DELAY), () -> reader.isIdle(TIMER_DELAY)));
                }
            };
            Threads.daemonFactory("timers-" + instanceName() + "-")
                    .newThread(pollTimers)
                    .start();
        }
    }

    /**
     * Resends the outputs that the previous process left unconfirmed, and fires the timers that are due by
     * {@code until}. Stops as soon as {@code mayContinue} returns false.
     */
    private void resendAndFireTimers(Instant until, BooleanSupplier mayContinue) {
        constructed.join();
        while (!isStopping() && mayContinue.getAsBoolean()) {
            DurableState.Resend resend = state.pollResend(reader).orElse(null);
            if (resend != null) {
                publisher.publish(resend.parent(), resend.outputs(), resend.startMicros(), resend.endMicros());
                continue;
            }
            QueueDelivery timerCall =
                    state.dueTimerCall(reader, until.toEpochMilli()).orElse(null);
            if (timerCall == null) {
                return;
            }
            handleWithCrashMark(timerCall);
        }
    }

    /**
     * Handles a kanban. A crash mark counts its redeliveries, so that a kanban that keeps crashing the process is
     * dead-lettered.
     */
    private void handleWithCrashMark(QueueDelivery kanban) {
        if (!kanban.isRedelivered()) {
            handle(kanban);
            return;
        }
        String id = kanban.trail().id();
        int crashCount = crashMarks.markAndCountCrashes(id);
        currentRedelivery.set(kanban);
        try {
            if (crashCount >= settings.attempts()) {
                state.deadLetter(
                        kanban,
                        "the process of " + instanceName() + " ended " + crashCount
                                + " times while it handled this kanban");
            } else {
                handle(kanban);
            }
        } finally {
            currentRedelivery.set(null);
            crashMarks.removeMark(id);
        }
    }

    /**
     * Calls the handler until it succeeds or the kanban is dead-lettered. A shutdown returns the kanban to its queue.
     */
    private void handle(QueueDelivery kanban) {
        Backoff backoff = new Backoff(settings.firstPause(), settings.longestPause(), 2);
        Backoff outageBackoff = new Backoff(FIRST_OUTAGE_PAUSE, LONGEST_OUTAGE_PAUSE, 2);
        int failures = 0;
        for (int attempt = 1; !isStopping(); attempt++) {
            HandlerAttempt work = new HandlerAttempt(
                    kanban,
                    attempt,
                    outputRouter,
                    sender.sender(),
                    settings.maxOutputs(),
                    progressSender,
                    payloads,
                    state::entries);
            long startMicros = Micros.now(clock);
            try {
                handler.handle(work);
                outage.end();
                if (!handlerInterrupted) {
                    // A handler that interrupts its own thread must not stop the sending of its outputs.
                    boolean unused = Thread.interrupted();
                    long endMicros = Micros.now(clock);
                    work.writePayloads();
                    state.commit(kanban, work, startMicros, endMicros);
                    freeWhenAcknowledged(kanban, work.unusedPayloads());
                    publisher.publish(kanban, work.finishedOutputs(), startMicros, endMicros);
                    return;
                }
            } catch (Throwable failure) {
                // Catch errors too, so that a kanban that overflows the stack is not redelivered forever.
                if (isStopping()) {
                    break;
                }
                String outageReason = OutageReporter.reasonOf(failure).orElse(null);
                if (outageReason != null) {
                    // A kill or a power cut during the wait must not count against this kanban.
                    crashMarks.removeMark(kanban.trail().id());
                    outage.report(kanban.trail(), outageReason, failure);
                    retries.pause(outageBackoff.next());
                    continue;
                }
                outage.end();
                if (!retries.retryOrDeadLetter(kanban, ++failures, failure, backoff.next())) {
                    return;
                }
            }
        }
        outage.end();
        kanban.requeue();
    }

    private void freeWhenAcknowledged(QueueDelivery kanban, List<PayloadReference> unusedPayloads) {
        if (!unusedPayloads.isEmpty()) {
            kanban.setAfterAck(() -> payloads.free(unusedPayloads));
        }
    }

    private boolean isStopping() {
        return handlerInterrupted || stopSignal.getCount() == 0;
    }

    private String instanceName() {
        return Names.instanceName(settings.service(), settings.number());
    }
}
