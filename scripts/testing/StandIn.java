import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** Stands in for all-in-one and aionctl in tests of scripts/run, so that the script manages real processes. */
final class StandIn {

    public static void main(String[] arguments) throws Exception {
        switch (arguments[0]) {
            case "apply" -> apply(Path.of(arguments[2]));
            case "top" -> top(arguments);
            case "extract" -> extract(Path.of(arguments[arguments.length - 1]));
            default -> allInOne(arguments);
        }
    }

    /** Saves the applied file as "applied", and also where AION stores services.yml. */
    private static void apply(Path file) throws IOException {
        refuseOthers("AION_URL", "AION_TOKEN_FILE");
        String content = validate(file);
        Path home = Path.of(System.getenv("AION_HOME"));
        Files.writeString(Files.createDirectories(home.resolve("config")).resolve("services.yml"), content);
        Files.writeString(home.resolve("applied"), content);
    }

    /** Returns the file's text, or exits with an error if the text starts with "wrong". */
    private static String validate(Path file) throws IOException {
        String content = Files.readString(file);
        if (content.startsWith("wrong")) {
            System.err.println(file.getFileName() + ":1:1: error: it says so itself");
            System.exit(3);
        }
        return content;
    }

    /** Imitates how a Spring Boot jar extracts itself. */
    private static void extract(Path folder) throws IOException {
        Path jar = Path.of(System.getProperty("java.class.path"));
        Files.copy(jar, folder.resolve(jar.getFileName()));
    }

    private static void top(String[] arguments) throws InterruptedException {
        System.out.println("live");
        Thread.sleep(List.of(arguments).contains("--for") ? 1000 : 600_000);
        System.out.println("{\"kanban\":1}");
    }

    /** Starts a microservice that outlives this process, and then reports readiness. */
    private static void allInOne(String[] arguments) throws Exception {
        refuseOthers("AION_RABBITMQ_URL", "AION_MONGODB_URL");
        Path home = Path.of(value(arguments, "--aion.home="));
        int port = Integer.parseInt(value(arguments, "--management.server.port="));
        Path services = home.resolve("config/services.yml");
        if (Files.exists(services)) {
            Files.copy(services, home.resolve("begun-with"), StandardCopyOption.REPLACE_EXISTING);
        }
        ProcessBuilder microservice = new ProcessBuilder("setsid", "sleep", "600");
        microservice.environment().put("AION_HOME", home.toString());
        microservice.environment().put("AION_INSTANCE", "a");
        Files.writeString(home.resolve("instance"), Long.toString(microservice.start().pid()));
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/actuator/health/readiness", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        // Exits as ProcessWatch does when the heap is full.
        server.createContext("/out-of-memory", _ -> {
            Files.writeString(Files.createDirectories(home.resolve("notices")).resolve("restarted.all-in-one"), "full");
            Runtime.getRuntime().halt(3);
        });
        server.createContext("/actuator/health/liveness", exchange -> {
            exchange.sendResponseHeaders(Files.exists(home.resolve("broken")) ? 503 : 200, -1);
            exchange.close();
        });
        server.start();
    }

    /** Fails if one of these variables leaks from the user's environment and points to another AION or server. */
    private static void refuseOthers(String... names) {
        for (String name : names) {
            if (String.valueOf(System.getenv(name)).contains("other")) {
                throw new IllegalStateException(name + " leads elsewhere");
            }
        }
    }

    private static String value(String[] arguments, String name) {
        return Stream.of(arguments)
                .filter(argument -> argument.startsWith(name))
                .findFirst()
                .orElseThrow()
                .substring(name.length());
    }
}
