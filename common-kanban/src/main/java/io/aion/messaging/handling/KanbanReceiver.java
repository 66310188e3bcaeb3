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
import io.aion.messaging.sending.KanbanSender;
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
 * order. After the last attempt, the kanban moves to the dead-letter queue with the reason.
 *
 * <p>The handler's stored values and timers form its {@link DurableState}. Changes to that state are committed together
 * with the outputs, so after a crash the receiver resends those outputs instead of calling the handler again.
 */
public final class KanbanReceiver implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(KanbanReceiver.class);
    private static final Duration INTERRUPT_WAIT = Duration.ofSeconds(2);
    /** How long a timer is delayed, so that an earlier kanban that is still in transit comes first. */
    private static final Duration TIMER_DELAY = Duration.ofSeconds(1);
    private static final long TICK_MILLIS = 200;

    private final OutputSender sender;
    private final ReceiverSettings settings;
    private final Handler handler;
    private final Payloads payloads;
    private final Clock clock;
    private final KanbanOutputs outputs;
    private final HandlerLock lock = new HandlerLock();
    private final CountDownLatch stopping = new CountDownLatch(1);
    /** The kanban in the handler, if it is a redelivery. */
    private final AtomicReference<QueueDelivery> currentRedelivery = new AtomicReference<>();

    private final OutputPublisher publisher;
    private final HandlerRetries retries;
    private final ProgressSender progress;
    private final CrashMarks marks;
    private final DurableState state;
    private final KanbanReader reader;
    /**
     * Completes at the end of the constructor, because the first kanban may arrive before {@link #reader} is assigned.
     */
    private final CompletableFuture<Void> opened = new CompletableFuture<>();

    private final AtomicBoolean timersStarted = new AtomicBoolean();
    private volatile boolean interrupted;

    private KanbanReceiver(
            BrokerConnection connection,
            OutputSender sender,
            String queue,
            ReceiverSettings settings,
            Handler handler,
            Payloads payloads,
            Clock clock,
            Duration linger) {
        this.sender = sender;
        this.settings = settings;
        this.handler = handler;
        this.payloads = payloads;
        this.clock = clock;
        outputs = new KanbanOutputs(settings);
        progress = new ProgressSender(sender.sender(), settings);
        marks = new CrashMarks(settings.marks());
        state = new DurableState(settings);
        publisher = new OutputPublisher(sender, outputs, new ReceiptSender(sender.sender(), settings, linger), state);
        retries = new HandlerRetries(settings, state, stopping, KanbanReceiver.class);
        // With null, the reader opens its own sender for dead letters, so a full dead-letter queue blocks no output.
        reader = KanbanReader.open(connection, null, queue, settings.reader(), this::onDelivery, clock);
        startTimers();
        opened.complete(null);
    }

    /**
     * Starts handling kanban in the background, and waits for RabbitMQ and the queue if necessary.
     *
     * @param connection the connection for receiving
     * @param sender sends the outputs on another connection; it should wait for missing exchanges
     * @param payloads this instance's payloads, which the caller closes after this receiver
     */
    public static KanbanReceiver open(
            BrokerConnection connection,
            KanbanSender sender,
            String queue,
            ReceiverSettings settings,
            Handler handler,
            Payloads payloads,
            Clock clock) {
        return open(
                connection, OutputSender.persistent(sender), queue, settings, handler, payloads, clock, Duration.ZERO);
    }

    /**
     * Starts a receiver that batches its receipts. Each receipt waits up to {@code linger}, so that it can cover
     * several kanban. The other parameters are the same as for the other {@code open}.
     */
    public static KanbanReceiver open(
            BrokerConnection connection,
            OutputSender sender,
            String queue,
            ReceiverSettings settings,
            Handler handler,
            Payloads payloads,
            Clock clock,
            Duration linger) {
        return new KanbanReceiver(connection, sender, queue, settings, handler, payloads, clock, linger);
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
        stopping.countDown();
        QueueDelivery current = currentRedelivery.get();
        if (current != null) {
            // Remove the crash marker: a kill during the shutdown must not count against this kanban.
            marks.end(current.trail().id());
        }
        long start = System.nanoTime();
        reader.close();
        // Also wait for a timer call, which the reader does not track.
        lock.awaitFree(settings.reader().stopWait().minusNanos(System.nanoTime() - start));
        Thread busy = lock.owner();
        if (busy != null) {
            interrupted = true;
            busy.interrupt();
            if (!lock.awaitFree(INTERRUPT_WAIT)) {
                LOG.warn("the handler of {} goes on although it was interrupted; its kanban comes again", name());
            }
        }
        state.sync();
    }

    /**
     * Handles a delivery, unless its state changes are already committed. Timers that are due before the kanban's event
     * time fire first.
     */
    private void onDelivery(QueueDelivery kanban) {
        lock.run(() -> {
            if (state.wasHandled(kanban)) {
                kanban.handled();
                return;
            }
            if (state.isPending()) {
                catchUp(kanban.trail().time(clock), () -> true);
            }
            // A dry run, such as "aionctl test", advances its simulated time with tick messages. A tick only makes
            // timers fire, so it gets a receipt and no handler call.
            if (state.isTick(kanban)) {
                publisher.publish(kanban, List.of(), Micros.now(clock), Micros.now(clock));
            } else {
                handleWithCrashMark(kanban);
            }
            startTimers();
        });
        if (kanban.repeated()) {
            // Wait for the acknowledgement, so that a crash on the next kanban does not redeliver this one.
            kanban.awaitDone();
        }
    }

    private void startTimers() {
        if (state.needsClock() && timersStarted.compareAndSet(false, true)) {
            Runnable ticks = () -> {
                while (!isStopping()) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(TICK_MILLIS));
                    lock.run(() -> catchUp(clock.instant().minus(TIMER_DELAY), () -> reader.isIdle(TIMER_DELAY)));
                }
            };
            Threads.daemons("timers-" + name() + "-").newThread(ticks).start();
        }
    }

    /**
     * Resends the outputs that the previous process left unconfirmed, and fires the timers that are due by
     * {@code until}. Stops as soon as {@code allowed} returns false.
     */
    private void catchUp(Instant until, BooleanSupplier allowed) {
        opened.join();
        while (!isStopping() && allowed.getAsBoolean()) {
            DurableState.Resend resend = state.nextResend(reader).orElse(null);
            if (resend != null) {
                publisher.publish(resend.parent(), resend.outputs(), resend.entered(), resend.left());
                continue;
            }
            QueueDelivery call = state.dueTimer(reader, until.toEpochMilli()).orElse(null);
            if (call == null) {
                return;
            }
            handleWithCrashMark(call);
        }
    }

    /**
     * Handles a kanban. A redelivery is counted in a marker file, so that a kanban that keeps crashing the process is
     * dead-lettered.
     */
    private void handleWithCrashMark(QueueDelivery kanban) {
        if (!kanban.repeated()) {
            handle(kanban);
            return;
        }
        String id = kanban.trail().id();
        int crashes = marks.begin(id);
        currentRedelivery.set(kanban);
        try {
            if (crashes >= settings.attempts()) {
                state.giveUp(
                        kanban,
                        "the process of " + name() + " ended " + crashes + " times while it handled this kanban");
            } else {
                handle(kanban);
            }
        } finally {
            currentRedelivery.set(null);
            marks.end(id);
        }
    }

    /**
     * Calls the handler until it succeeds or the kanban is dead-lettered. A shutdown returns the kanban to its queue.
     */
    private void handle(QueueDelivery kanban) {
        Backoff backoff = new Backoff(settings.firstPause(), settings.longestPause(), 2);
        for (int attempt = 1; !isStopping(); attempt++) {
            HandlerAttempt work = new HandlerAttempt(
                    kanban,
                    attempt,
                    outputs,
                    sender.sender(),
                    settings.maxOutputs(),
                    progress,
                    payloads,
                    state::entries);
            long entered = Micros.now(clock);
            try {
                handler.handle(work);
                if (!interrupted) {
                    // A handler that interrupts its own thread must not stop the sending of its outputs.
                    boolean unused = Thread.interrupted();
                    long left = Micros.now(clock);
                    work.writePayloads();
                    state.commit(kanban, work, entered, left);
                    freeWhenAcknowledged(kanban, work.unusedPayloads());
                    publisher.publish(kanban, work.finished(), entered, left);
                    return;
                }
            } catch (Throwable failure) {
                // Catch errors too, so that a kanban that overflows the stack is not redelivered forever.
                if (!isStopping() && !retries.retryOrGiveUp(kanban, attempt, failure, backoff.next())) {
                    return;
                }
            }
        }
        kanban.giveBack();
    }

    private void freeWhenAcknowledged(QueueDelivery kanban, List<PayloadReference> unused) {
        if (!unused.isEmpty()) {
            kanban.whenAcknowledged(() -> payloads.free(unused));
        }
    }

    private boolean isStopping() {
        return interrupted || stopping.getCount() == 0;
    }

    private String name() {
        return Names.instance(settings.service(), settings.number());
    }
}
