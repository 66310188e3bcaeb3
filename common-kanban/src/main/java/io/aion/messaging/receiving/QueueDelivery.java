package io.aion.messaging.receiving;

import com.rabbitmq.client.AMQP;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.receiving.ReceiveWindow.WindowSlot;
import java.lang.ref.WeakReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A received kanban, which its consumer must settle with {@link #handled}, {@link #park} or {@link #giveBack}. The
 * {@link ReceiveWindow} tracks the kanban until then.
 */
public final class QueueDelivery implements Delivery {

    private final ReceiveWindow window;
    private final DeadLetterPublisher deadLetters;
    private final WindowSlot slot;
    private final Function<byte[], Kanban> decoder;
    private final Trail trail;
    private final int number;
    private final AMQP.BasicProperties properties;

    /**
     * Weak, because a decoded kanban takes up to ten times the size of its body, and hundreds of kanban may wait for
     * their acknowledgement.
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
            int number,
            AMQP.BasicProperties properties) {
        this.window = window;
        this.deadLetters = deadLetters;
        this.slot = slot;
        this.decoder = decoder;
        this.trail = trail;
        this.number = number;
        this.properties = properties;
        decoded = new WeakReference<>(kanban);
    }

    @Override
    public void handled() {
        Runnable callback = beforeAck;
        if (callback != null) {
            callback.run();
        }
        window.settle(slot, true, afterAck);
    }

    /** Frees the memory of a handled kanban now, and returns the action that acknowledges it. Run that action once. */
    public Runnable release() {
        return window.release(slot, true, afterAck);
    }

    /** Returns the kanban's position in its {@link io.aion.messaging.message.ReadingBatch}, or -1 if it came alone. */
    public int batchIndex() {
        return slot.batchIndex;
    }

    @Override
    public void park(String reason) {
        window.markParking(slot);
        deadLetters.park(properties, slot.body, reason, () -> window.settle(slot, false, null));
    }

    @Override
    public void giveBack() {
        window.giveBack(slot);
    }

    /** Waits until the kanban is acknowledged or requeued, its dead-lettering has started, or its reader stops. */
    public void awaitDone() {
        window.awaitDone(slot);
    }

    /** Returns whether the delivery comes from no queue, see {@link KanbanReader#local}. */
    public boolean isLocal() {
        return slot.local;
    }

    /** Returns the size of the body in bytes, without loading a body that is buffered on disk. */
    public int size() {
        return slot.body.size();
    }

    /** Sets a callback that {@link #handled()} runs before it acknowledges. */
    public void whenHandled(Runnable callback) {
        beforeAck = callback;
    }

    /** Sets a callback that runs after the acknowledgement is written. Call this before {@link #handled()}. */
    public void whenAcknowledged(Runnable callback) {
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
    public boolean foreign() {
        return slot.foreign;
    }

    @Override
    public boolean repeated() {
        return slot.redelivered;
    }

    @Override
    public int number() {
        return number;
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
