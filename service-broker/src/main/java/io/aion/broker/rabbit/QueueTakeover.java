package io.aion.broker.rabbit;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.broker.rabbit.KanbanMover.MoveDestination;
import io.aion.broker.rabbit.KanbanMover.MoveResult;
import io.aion.log.PurgeNotice;
import io.aion.messaging.connection.QueueDepths;
import io.aion.messaging.connection.QueueDepths.Depth;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.ReadingBatch;
import io.aion.messaging.message.TrailHeaders;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Removes the kanban from a queue that a microservice instance may be consuming. The queue has a single active
 * consumer, so this class subscribes as the next in line. Once the caller has restarted the instance, this class
 * becomes the active consumer, and also receives the kanban that the instance had prefetched. Not thread-safe.
 */
public final class QueueTakeover implements AutoCloseable {

    private static final int PREFETCH_COUNT = 64;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    /**
     * The number of polls before a queue counts as empty. RabbitMQ's count excludes kanban that are in transit to this
     * consumer.
     */
    private static final int MIN_EMPTY_POLLS = 5;

    private static final int MAX_POLLS = 50;
    /** The number of attempts to read the queue's depth. Each takes 250 ms if the queue does not respond. */
    private static final int MAX_DEPTH_ATTEMPTS = 10;

    private final KanbanMover mover;
    private final String queue;
    private final Clock clock;
    /** The time of the takeover. Kanban that were sent later stay in the queue. */
    private long cutoffMicros;

    private final Channel channel;
    private final DeliveryBuffer buffer = new DeliveryBuffer();
    private final ConfirmedPublisher publisher;
    /** The number of messages that were waiting for delivery at the takeover. */
    private int readyAtTakeover;

    private final boolean hadConsumer;
    /** The number of ready kanban at the last poll, or empty if the queue did not respond. */
    private OptionalInt readyAtLastPoll = OptionalInt.empty();

    /** Subscribes to the queue. */
    public QueueTakeover(KanbanMover mover, String queue, Clock clock) throws IOException {
        this.mover = mover;
        this.queue = queue;
        this.clock = clock;
        cutoffMicros = Micros.now(clock);
        channel = mover.openChannel();
        try {
            Depth initialDepth = readDepth(channel, queue);
            readyAtTakeover = initialDepth.ready();
            hadConsumer = initialDepth.consumers() > 0;
            publisher = new ConfirmedPublisher(channel);
            channel.basicQos(PREFETCH_COUNT);
            channel.basicConsume(queue, false, (tag, delivery) -> buffer.add(delivery), tag -> {});
        } catch (IOException | ShutdownSignalException e) {
            channel.abort();
            throw new IOException("could not access the queue " + queue + ": " + e, e);
        }
    }

    private static Depth readDepth(Channel channel, String queue) throws IOException {
        for (int attempt = 0; attempt < MAX_DEPTH_ATTEMPTS; attempt++) {
            Optional<Depth> depth = QueueDepths.readBeforeConsuming(channel, queue);
            if (depth.isPresent()) {
                return depth.get();
            }
        }
        throw new IOException("the queue did not respond");
    }

    /** Returns whether the queue already had a consumer, which the caller must stop. */
    public boolean hadConsumer() {
        return hadConsumer;
    }

    /** Extends the takeover to exactly the kanban that are queued now. Call this after the other consumer has gone. */
    public void extendToNow() throws IOException {
        readyAtTakeover = readDepth(channel, queue).ready() + buffer.size();
        // Disable the comparison of timestamps, and use only the count. A third-party message has no timestamp, so it
        // would always seem older than the takeover.
        cutoffMicros = Long.MIN_VALUE;
    }

    /** Records the deletion of a kanban. */
    public interface DeletionRecorder {
        /**
         * Records one deletion.
         *
         * @param channel the channel on which to publish the record
         */
        void record(Channel channel, AMQP.BasicProperties properties) throws IOException;
    }

    private interface BatchAction {
        /** Processes and acknowledges a batch. Returns why it must stay in the queue instead, or an empty string. */
        String apply(List<Delivery> batch) throws IOException, InterruptedException;
    }

    /** Moves the kanban that were queued at the takeover. Each is acknowledged only after its copy is confirmed. */
    public MoveResult moveTo(MoveDestination to) throws IOException, InterruptedException {
        return process(batch -> mover.moveBatch(channel, publisher, batch, to));
    }

    /** Deletes the kanban that were queued at the takeover. */
    public MoveResult delete(DeletionRecorder recorder) throws IOException, InterruptedException {
        return process(batch -> {
            for (Delivery message : batch) {
                for (Delivery kanban : ReadingBatch.unpack(message)) {
                    recorder.record(channel, kanban.getProperties());
                }
            }
            channel.basicAck(batch.getLast().getEnvelope().getDeliveryTag(), true);
            return "";
        });
    }

    private MoveResult process(BatchAction action) throws IOException, InterruptedException {
        // The two counts differ, because one message may pack several kanban.
        int kanbanCount = 0;
        int messageCount = 0;
        for (List<Delivery> batch = nextBatch(); !batch.isEmpty(); batch = nextBatch()) {
            List<Delivery> oldMessages = batch.subList(0, indexOfFirstNew(batch, messageCount));
            if (!oldMessages.isEmpty()) {
                String error = action.apply(oldMessages);
                if (!error.isEmpty()) {
                    return new MoveResult(kanbanCount, error + ", so the remaining kanban stay in " + queue);
                }
                messageCount += oldMessages.size();
                kanbanCount += ReadingBatch.countKanban(oldMessages);
            }
            if (oldMessages.size() < batch.size()) {
                return new MoveResult(kanbanCount, "");
            }
        }
        if (readyAtLastPoll.isEmpty()) {
            return new MoveResult(kanbanCount, queue + " did not respond; try again");
        }
        // If kanban are waiting but none arrived here, another consumer must still be the active one.
        boolean isHeldByOtherConsumer = kanbanCount == 0 && readyAtTakeover > 0 && readyAtLastPoll.getAsInt() > 0;
        return new MoveResult(
                kanbanCount,
                isHeldByOtherConsumer
                        ? "a consumer that AION did not start is reading " + queue
                                + "; stop that consumer and try again"
                        : "");
    }

    /**
     * Tells the service status-kanban that the microservice's kanban were removed deliberately. Otherwise it would
     * report them as lost.
     */
    public void publishEmptiedNotice(String service) throws IOException {
        PurgeNotice.publish(channel, service, clock);
    }

    /**
     * Returns the index of the first message that arrived after the takeover. The first {@code readyAtTakeover} messages count as
     * old regardless of their timestamps, in case the clock was set back.
     *
     * @param processedCount the number of messages processed before this batch
     */
    private int indexOfFirstNew(List<Delivery> batch, int processedCount) {
        int index = Math.clamp(readyAtTakeover - processedCount, 0, batch.size());
        while (index < batch.size()
                && TrailHeaders.read(batch.get(index).getProperties(), clock).sent() <= cutoffMicros) {
            index++;
        }
        return index;
    }

    /** Returns the next batch, or an empty list if the queue is empty or delivers nothing to this consumer. */
    private List<Delivery> nextBatch() throws IOException, InterruptedException {
        for (int polls = 1; polls <= MAX_POLLS; polls++) {
            List<Delivery> batch = buffer.nextBatch(POLL_INTERVAL);
            if (!batch.isEmpty()) {
                return batch;
            }
            if (polls >= MIN_EMPTY_POLLS) {
                readyAtLastPoll = QueueDepths.readWhileConsuming(channel, queue);
                if (readyAtLastPoll.equals(OptionalInt.of(0)) && buffer.isEmpty()) {
                    break;
                }
            }
        }
        return List.of();
    }

    /** Requeues the unacknowledged kanban at the head of the queue, in order. */
    @Override
    public void close() {
        try {
            channel.abort();
        } catch (IOException e) {
            // RabbitMQ requeues the kanban of a broken channel too.
        }
    }
}
