package io.aion.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Where the programs under test are: as `make build` leaves them. */
final class Programs {

    private static final Set<String> STARTED = ConcurrentHashMap.newKeySet();

    private Programs() {}

    /** The Java that runs these tests. */
    static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** The Java that runs these tests, with the options that every service of AION runs with. */
    static List<String> service() throws IOException {
        List<String> command = new ArrayList<>(List.of(java()));
        for (String line : Files.readAllLines(root().resolve("config/java/service.options"))) {
            if (line.startsWith("-")) {
                command.add(line.strip());
            }
        }
        return command;
    }

    /** The {@code command} of a microservice of these tests, one of {@code io.aion.system.parts}. */
    static String part(String main) {
        return "[%s, -Xmx48m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, \"%s\", io.aion.system.parts.%s]"
                .formatted(java(), System.getProperty("java.class.path"), main);
    }

    /**
     * What starts all-in-one as {@code make run} does: with its jars beside each other, and from an archive of its classes,
     * which the first that ends by itself leaves to those after it. It takes half as long as the jar of jars.
     */
    static List<String> allInOne() throws IOException {
        return service("io.aion.allinone.AllInOne");
    }

    /** What starts one service alone, out of all-in-one's jars. @param main its class */
    static List<String> service(String main) throws IOException {
        String unpacked = Unpacked.JAR;
        List<String> command = service();
        command.addAll(archived(unpacked));
        command.addAll(List.of("-cp", unpacked, main));
        return command;
    }

    /** What starts the embedded store. */
    static List<String> store(String... arguments) throws IOException {
        String jar = jar("embedded-store");
        List<String> command =
                new ArrayList<>(List.of(java(), "-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(archived(jar));
        command.addAll(List.of("-jar", jar));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Options of a JVM that leaves an archive of the classes of this jar, and starts from one that is there. */
    static List<String> archived(String jar) throws IOException {
        // Writing an archive takes longer than a start, and `make test` starts each program only once.
        if (STARTED.add(jar)) {
            return List.of();
        }
        // Java does not notice that only the jar has changed.
        long changed = Files.getLastModifiedTime(Path.of(jar)).toMillis();
        String name = Path.of(jar).getFileName().toString().replace(".jar", "-" + changed + ".jsa");
        return List.of(
                "-XX:+AutoCreateSharedArchive",
                "-XX:SharedArchiveFile=" + target().resolve(name),
                "-Xshare:auto",
                "-Xlog:cds*=off");
    }

    private static Path target() {
        return root().resolve("testing/system-tests/target");
    }

    /** All-in-one's jar of jars, unpacked once for all tests. */
    private static final class Unpacked {

        static final String JAR = unpack();

        private static String unpack() {
            Path folder = target().resolve("all-in-one");
            List<String> command = List.of(
                    java(),
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-Djarmode=tools",
                    "-jar",
                    jar("all-in-one"),
                    "extract",
                    "--force",
                    "--destination",
                    folder.toString());
            Path jar = folder.resolve("all-in-one.jar");
            try {
                forgetArchives();
                int code = new ProcessBuilder(command).inheritIO().start().waitFor();
                if (code != 0) {
                    throw new IllegalStateException(command + " ended with " + code);
                }
                // The build gives all jars one date, by which an archive of other classes would seem to fit.
                Files.setLastModifiedTime(jar, FileTime.from(Instant.now()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
            return jar.toString();
        }

        private static void forgetArchives() throws IOException {
            try (DirectoryStream<Path> archives = Files.newDirectoryStream(target(), "all-in-one-*.jsa")) {
                for (Path archive : archives) {
                    Files.delete(archive);
                }
            }
        }
    }

    /** The executable jar of a module. */
    static String jar(String module) {
        Path jar = root().resolve(module).resolve("target").resolve(module + ".jar");
        if (!Files.exists(jar)) {
            throw new IllegalStateException(jar + " is missing: run 'make build' first");
        }
        return jar.toString();
    }

    /** The project's folder. */
    static Path root() {
        Path folder = Path.of("").toAbsolutePath();
        while (!Files.exists(folder.resolve("LICENSE"))) {
            folder = folder.getParent();
            if (folder == null) {
                throw new IllegalStateException("not inside the project");
            }
        }
        return folder;
    }
}
