package microservice;

import io.aion.client.InstanceEnvironment;
import io.aion.kanban.Kanban;
import io.aion.messaging.Work;
import io.aion.spring.client.KanbanListener;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.transaction.annotation.Transactional;

/** The application of the script {@code day}. Its outputs come back to it, so one process exercises all listeners. */
@SpringBootApplication
public class StockService {

    record Request(int first, int last, String customer) {}

    record Order(int id, String customer) {}

    record Totals(int orders, BigDecimal revenue) {}

    record Label(String text) {}

    @Entity(name = "reservation")
    static class Reservation {
        @Id
        int id;
        /** The number of orders that were handled up to this one. Equals the ID unless an order is lost or reordered. */
        int arrival;
    }

    private final EntityManager database;
    private final Path folder;

    StockService(EntityManager database, InstanceEnvironment environment) {
        this.database = database;
        this.folder = environment.dataPath();
    }

    public static void main(String[] arguments) {
        SpringApplication.run(StockService.class, arguments);
    }

    @KanbanListener
    List<Kanban> place(Request request) {
        return IntStream.rangeClosed(request.first(), request.last())
                .mapToObj(id -> Kanban.from(new Order(id, request.customer())).withConnectionKey("order"))
                .toList();
    }

    @KanbanListener(connectionKey = "order", sender = "${SERVICE_NAME}")
    @Transactional
    Kanban reserve(Order order, Work work) throws IOException {
        if (order.customer() != null) {
            IOException cause = new IOException(order.customer() + " is blocked for " + System.getenv("ERP_LOGIN"));
            throw new IllegalStateException("could not reserve", cause);
        }
        Totals before = work.state().read("totals", Totals.class, new Totals(0, BigDecimal.ZERO));
        Totals totals = new Totals(before.orders() + 1, before.revenue().add(new BigDecimal("19.90")));
        work.state().write("totals", totals);
        Reservation reservation = new Reservation();
        reservation.id = order.id();
        reservation.arrival = totals.orders();
        database.merge(reservation);
        // A slow query, so that PostgreSQL stops in the middle of a transaction.
        database.createNativeQuery("select 1 from pg_sleep(0.1)").getResultList();
        String file = order.id() + ".txt";
        Files.writeString(folder.resolve(file), totals.orders() + " orders for " + totals.revenue());
        return Kanban.from(order).withFiles(folder.toString(), List.of(file)).withConnectionKey("label");
    }

    @KanbanListener(connectionKey = "label")
    Label print(Kanban kanban) throws IOException {
        return new Label(Files.readString(Path.of(kanban.dataPath()).resolve(kanban.fileList().get(0))));
    }
}
