package io.aion.status.gateway;

import io.aion.kanban.KanbanCodec;
import io.aion.kanbanpb.StaticKanban;
import io.aion.status.statics.StaticEntry;
import io.aion.status.statics.StaticTopics;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/**
 * Streams the static kanban (stored values) of a topic to one gRPC subscriber, respecting the transport's flow control.
 */
final class StaticStream {

    /**
     * How long one read waits for new entries. The read is repeated after a timeout, so the value only sets how often
     * an idle thread wakes up.
     */
    private static final Duration POLL_TIMEOUT = Duration.ofMinutes(5);

    private final StaticTopics.Subscription subscription;
    private final ServerCallStreamObserver<StaticKanban> observer;
    private final Semaphore readySignal = new Semaphore(0);

    StaticStream(StaticTopics.Subscription subscription, ServerCallStreamObserver<StaticKanban> observer) {
        this.subscription = subscription;
        this.observer = observer;
    }

    void start(String topic) {
        Thread thread = Thread.ofVirtual().name("static-" + topic).unstarted(this::run);
        observer.setOnReadyHandler(readySignal::release);
        observer.setOnCancelHandler(thread::interrupt);
        thread.start();
    }

    private void run() {
        try (subscription) {
            while (!subscription.isClosed()) {
                for (StaticEntry entry : subscription.poll(POLL_TIMEOUT)) {
                    while (!observer.isReady()) {
                        readySignal.acquire();
                        readySignal.drainPermits();
                    }
                    observer.onNext(toMessage(entry));
                }
            }
            observer.onError(Status.UNAVAILABLE
                    .withDescription("status-kanban is stopping; subscribe again")
                    .asRuntimeException());
        } catch (InterruptedException e) {
            // The client has disconnected.
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            observer.onError(GrpcStatuses.of(e));
        }
    }

    private static StaticKanban toMessage(StaticEntry entry) {
        return StaticKanban.newBuilder()
                .setId(entry.id())
                .setStatusKanban(KanbanCodec.toProto(entry.kanban()))
                .build();
    }
}
