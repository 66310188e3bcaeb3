import io.aion.client.MicroserviceClient;
import io.aion.kanban.Kanban;
import java.util.Map;

/** Takes 5 s for each kanban. With an argument, it acts as the sender instead, and sends two kanban per second. */
final class Slow {

    public static void main(String[] args) throws Exception {
        try (MicroserviceClient client = MicroserviceClient.connect()) {
            for (int bottle = 88_214; args.length > 0; bottle++) {
                client.send(Kanban.of(Map.of("bottle", bottle, "batch", "LX-0417/B")));
                Thread.sleep(500);
            }
            client.receive(work -> Thread.sleep(5_000));
            client.await();
        }
    }
}
