package io.aion.ctl.command.backup;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.aion.ctl.Env;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonWriter;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Map;

/** AION's home on this machine, and the files by which a command tells AION what has happened, also while AION is down. */
record LocalHome(Path root) {

    static LocalHome of(Env env) {
        return new LocalHome(Path.of(env.variables().getOrDefault("AION_HOME", "/var/lib/aion"))
                .toAbsolutePath()
                .normalize());
    }

    /** AION makes a kanban of it. Under sudo, the files must still belong to AION's user. */
    void leaveNotice(String name, String text) throws IOException {
        Path folder = root.resolve("notices");
        if (!Files.isDirectory(folder, NOFOLLOW_LINKS)) {
            handOver(Files.createDirectory(folder));
        }
        Path written = Files.writeString(Files.createTempFile(folder, ".", ""), text, NOFOLLOW_LINKS);
        handOver(written);
        Files.move(written, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }

    void removeNotice(String name) throws IOException {
        Files.deleteIfExists(root.resolve("notices", name));
    }

    void auditRestore(Env env, Path backup) throws IOException {
        Instant now = env.clock().instant();
        Json entry = new Json.Obj(Map.of(
                "at", Json.of(now.toString()),
                "action", Json.of("restore"),
                "person", Json.of(env.variables().getOrDefault("SUDO_USER", System.getProperty("user.name"))),
                "source", Json.of("aion restore"),
                "subject", Json.of(backup.getFileName().toString()),
                "result", Json.of("done")));
        Path month = Files.createDirectories(root.resolve("audit"))
                .resolve(YearMonth.from(now.atOffset(ZoneOffset.UTC)) + ".jsonl");
        Files.writeString(month, JsonWriter.line(entry) + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Java's message for these two is only the path. */
    static String reason(IOException e) {
        return switch (e) {
            case AccessDeniedException denied ->
                "the user " + System.getProperty("user.name") + " has no permission for " + denied.getFile();
            case NoSuchFileException missing -> "there is no " + missing.getFile();
            default -> String.valueOf(e.getMessage());
        };
    }

    private void handOver(Path path) throws IOException {
        Files.setAttribute(path, "posix:owner", Files.getOwner(root), NOFOLLOW_LINKS);
    }
}
