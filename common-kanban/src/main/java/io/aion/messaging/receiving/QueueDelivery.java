package io.aion.messaging.receiving;

import com.rabbitmq.client.AMQP;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.receiving.ReceiveWindow.WindowSlot;
import java.lang.ref.WeakReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A received kanban. Its consumer must either settle it, with {@link #acknowledge} or {@link #deadLetter}, or call
 * {@link #requeue}. The {@link ReceiveWindow} tracks the kanban until then.
 */
public final class QueueDelivery implements Delivery {

    private final ReceiveWindow window;
    private final DeadLetterPublisher deadLetters;
    private final WindowSlot slot;
    private final Function<byte[], Kanban> decoder;
    private final Trail trail;
    private final int instanceNumber;
    private final AMQP.BasicProperties properties;

    /**
     * The decoded kanban. The reference is weak, because a decoded kanban takes up to ten times the size of its body,
     * and hundreds of kanban may wait for their acknowledgement.
     */
    private volatile WeakReference<Kanban> decoded;

    private volatile @Nullable Runnable afterAck;
    private volatile @Nullable Runnable beforeAck;

    QueueDelivery(
            ReceiveWindow window,
            DeadLetterPublisher deadLetters,
            WindowSlot slot,
            @Nullable Kanban kanban,
            Function<byte[], Kanban> decoder,
            Trail trail,
            int instanceNumber,
            AMQP.BasicProperties properties) {
        this.window = window;
        this.deadLetters = deadLetters;
        this.slot = slot;
        this.decoder = decoder;
        this.trail = trail;
        this.instanceNumber = instanceNumber;
        this.properties = properties;
        decoded = new WeakReference<>(kanban);
    }

    @Override
    public void acknowledge() {
        Runnable callback = beforeAck;
        if (callback != null) {
            callback.run();
        }
        window.settle(slot, true, afterAck);
    }

    /** Frees the memory of a handled kanban now, and returns the action that acknowledges it. Run that action once. */
    public Runnable releaseAndDeferAck() {
        return window.releaseAndDeferAck(slot, true, afterAck);
    }

    /** Returns the kanban's position in its {@link io.aion.messaging.message.ReadingBatch}, or -1 if it came alone. */
    public int batchIndex() {
        return slot.batchIndex;
    }

    @Override
    public void deadLetter(String reason) {
        window.markDeadLettering(slot);
        deadLetters.publishAsync(properties, slot.body, reason, () -> window.settle(slot, false, null));
    }

    @Override
    public void requeue() {
        window.requeue(slot);
    }

    /** Waits until the kanban is acknowledged or requeued, its dead-lettering has started, or its reader stops. */
    public void awaitSettled() {
        window.awaitSettled(slot);
    }

    /** Returns whether the delivery comes from no queue, see {@link KanbanReader#createLocalDelivery}. */
    public boolean isLocal() {
        return slot.isLocal;
    }

    /** Returns the size of the body in bytes, without loading a body that is buffered on disk. */
    public int size() {
        return slot.body.size();
    }

    /** Sets a callback that {@link #acknowledge()} runs before it acknowledges. */
    public void setBeforeAck(Runnable callback) {
        beforeAck = callback;
    }

    /** Sets a callback that runs after the acknowledgement is written. Call this before {@link #acknowledge()}. */
    public void setAfterAck(Runnable callback) {
        afterAck = callback;
    }

    @Override
    public Kanban kanban() {
        Kanban kanban = decoded.get();
        if (kanban == null) {
            kanban = slot.body.decode(decoder);
            decoded = new WeakReference<>(kanban);
        }
        return kanban;
    }

    @Override
    public Trail trail() {
        return trail;
    }

    @Override
    public boolean isForeign() {
        return slot.isForeign;
    }

    @Override
    public boolean isRedelivered() {
        return slot.redelivered;
    }

    @Override
    public int instanceNumber() {
        return instanceNumber;
    }

    @Override
    public byte[] body() {
        return slot.body.bytes();
    }

    @Override
    public AMQP.BasicProperties properties() {
        return properties;
    }
}
