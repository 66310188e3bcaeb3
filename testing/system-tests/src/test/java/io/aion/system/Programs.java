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

/** Builds the command lines of the programs under test, from the jars of {@code make build}. */
final class Programs {

    private static final Set<String> STARTED = ConcurrentHashMap.newKeySet();

    private Programs() {}

    /** Returns the path of the Java that runs these tests. */
    static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** Returns the Java command with the options that every AION service uses. */
    static List<String> service() throws IOException {
        List<String> command = new ArrayList<>(List.of(java()));
        for (String line : Files.readAllLines(root().resolve("config/java/service.options"))) {
            if (line.startsWith("-")) {
                command.add(line.strip());
            }
        }
        return command;
    }

    /** Returns the {@code command} of a test microservice from {@code io.aion.system.parts}. */
    static String part(String main) {
        return "[%s, -Xmx48m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, \"%s\", io.aion.system.parts.%s]"
                .formatted(java(), System.getProperty("java.class.path"), main);
    }

    /**
     * Returns the command that starts all-in-one as {@code make run} does: from unpacked jars, and with a class data
     * sharing archive that the first normal exit writes. This starts twice as fast as the fat jar.
     */
    static List<String> allInOne() throws IOException {
        return service("io.aion.allinone.AllInOne");
    }

    /** Returns the command that starts a single service from all-in-one's jars, given its main class. */
    static List<String> service(String main) throws IOException {
        String unpacked = Unpacked.JAR;
        List<String> command = service();
        command.addAll(archived(unpacked));
        command.addAll(List.of("-cp", unpacked, main));
        return command;
    }

    /** Returns the command that starts the embedded store. */
    static List<String> store(String... arguments) throws IOException {
        String jar = jar("embedded-store");
        List<String> command =
                new ArrayList<>(List.of(java(), "-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(archived(jar));
        command.addAll(List.of("-jar", jar));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Returns the JVM options that create or use a class data sharing archive for this jar. */
    static List<String> archived(String jar) throws IOException {
        // Writing an archive takes longer than a start, and `make test` starts each program only once.
        if (STARTED.add(jar)) {
            return List.of();
        }
        // Put the jar's date into the name, because Java does not notice that only the jar has changed.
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

    /** Unpacks all-in-one's fat jar once for all tests. */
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
                deleteArchives();
                int code = new ProcessBuilder(command).inheritIO().start().waitFor();
                if (code != 0) {
                    throw new IllegalStateException(command + " ended with " + code);
                }
                // The build gives all jars the same date, so an archive of older classes would seem valid.
                Files.setLastModifiedTime(jar, FileTime.from(Instant.now()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
            return jar.toString();
        }

        private static void deleteArchives() throws IOException {
            try (DirectoryStream<Path> archives = Files.newDirectoryStream(target(), "all-in-one-*.jsa")) {
                for (Path archive : archives) {
                    Files.delete(archive);
                }
            }
        }
    }

    /** Returns the executable jar of a module. */
    static String jar(String module) {
        Path jar = root().resolve(module).resolve("target").resolve(module + ".jar");
        if (!Files.exists(jar)) {
            throw new IllegalStateException(jar + " is missing: run 'make build' first");
        }
        return jar.toString();
    }

    /** Returns the project's root folder. */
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
