import io.aion.kanbanpb.InitializeService;
import io.aion.kanbanpb.KanbanGrpc;
import io.aion.kanbanpb.Request;
import io.aion.kanbanpb.ResponseStatus;
import io.aion.kanbanpb.StatusKanban;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.time.Duration;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Imitates two microservices of the original AION. The first sends numbered kanban, and the second must receive all of
 * them in order, within a time limit. Each can also run alone, so that kanban sent now can be received later. Run it as
 * a source file.
 *
 * <p>{@code flow} sends 200 kanban per second while the second microservice receives. All must arrive, but in any
 * order, because the calls are concurrent.
 *
 * <p>Arguments: the mode (send, receive, both or flow), the gateway's local port, the sender, the receiver, the first
 * number, and the count.
 */
public final class KanbanThrough {

    private static final int LIMIT_SECONDS = 60;
    private static final int RATE = 200;
    private static final int CALLS_AT_ONCE = 16;

    private KanbanThrough() {}

    public static void main(String[] args) throws InterruptedException {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", Integer.parseInt(args[1])).usePlaintext().build();
        int first = Integer.parseInt(args[4]);
        int count = Integer.parseInt(args[5]);
        try {
            if (args[0].equals("flow")) {
                flow(channel, args[2], args[3], first, count);
                return;
            }
            if (!args[0].equals("receive")) {
                send(channel, args[2], first, count);
            }
            if (!args[0].equals("send")) {
                receive(channel, args[3], first, count);
            }
        } finally {
            channel.shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
        }
    }

    private static void send(ManagedChannel channel, String service, int first, int count) {
        for (int i = first; i < first + count; i++) {
            ResponseStatus status = KanbanGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(LIMIT_SECONDS, TimeUnit.SECONDS)
                    .sendKanban(request(service, i))
                    .getStatus();
            if (status != ResponseStatus.SUCCESS) {
                throw new IllegalStateException("kanban " + i + " was not taken: " + status);
            }
        }
        System.out.println("sent " + count);
    }

    private static Request request(String service, int number) {
        return Request.newBuilder()
                .setMicroserviceName(service)
                .setMessage(StatusKanban.newBuilder().setConnectionKey("default").setProcessNumber(1).setDataPath("/kanban/" + number))
                .build();
    }

    /** Retries after UNAVAILABLE, as every client must: a busy RabbitMQ can take longer than the gateway waits. */
    private static void sendUntilConfirmed(ManagedChannel channel, Request request) {
        while (true) {
            try {
                KanbanGrpc.newBlockingStub(channel).sendKanban(request);
                return;
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() != Status.Code.UNAVAILABLE || channel.isShutdown()) {
                    throw e;
                }
            }
        }
    }

    private static void flow(ManagedChannel channel, String from, String to, int first, int count) throws InterruptedException {
        Executor sending = Executors.newFixedThreadPool(CALLS_AT_ONCE, Thread.ofPlatform().daemon().factory());
        Executor answering = Executors.newFixedThreadPool(CALLS_AT_ONCE, Thread.ofPlatform().daemon().factory());
        Set<String> received = ConcurrentHashMap.newKeySet();
        // A kanban counts as handled once the receiver's next send is confirmed. Leaving earlier causes a redelivery.
        Semaphore confirmed = new Semaphore(0);
        long began = System.nanoTime();
        Thread receiver = Thread.ofVirtual().start(() -> {
            Iterator<StatusKanban> coming = KanbanGrpc.newBlockingStub(channel)
                    .receiveKanban(InitializeService.newBuilder().setMicroserviceName(to).setProcessNumber(1).build());
            for (int i = 0; received.size() < count; i++) {
                received.add(coming.next().getDataPath());
                Request answer = request(to, i);
                answering.execute(() -> {
                    sendUntilConfirmed(channel, answer);
                    confirmed.release();
                });
            }
        });
        for (int i = 0; i < count; i++) {
            LockSupport.parkNanos(began + i * (1_000_000_000L / RATE) - System.nanoTime());
            Request request = request(from, first + i);
            sending.execute(() -> sendUntilConfirmed(channel, request));
        }
        receiver.join(Duration.ofSeconds(LIMIT_SECONDS));
        if (received.size() < count) {
            throw new IllegalStateException("only " + received.size() + " of " + count + " have come");
        }
        if (!confirmed.tryAcquire(count, LIMIT_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("only " + confirmed.availablePermits() + " of " + count + " were confirmed");
        }
        System.out.println("received " + count + " in " + (System.nanoTime() - began) / 1_000_000_000L + " s");
    }

    private static void receive(ManagedChannel channel, String service, int first, int count) {
        Iterator<StatusKanban> waiting = KanbanGrpc.newBlockingStub(channel)
                .withDeadlineAfter(LIMIT_SECONDS + count / 2, TimeUnit.SECONDS)
                .receiveKanban(InitializeService.newBuilder().setMicroserviceName(service).setProcessNumber(1).build());
        for (int i = first; i < first + count; i++) {
            String path = waiting.next().getDataPath();
            if (!path.equals("/kanban/" + i)) {
                throw new IllegalStateException("expected /kanban/" + i + ", got " + path);
            }
            // Sending while holding a kanban marks that kanban as handled.
            send(channel, service, i, 1);
        }
        System.out.println("received " + count + ", in order");
    }
}
