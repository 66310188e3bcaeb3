package io.aion.ctl.command.file;

import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.api.HttpAnswer;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import io.aion.programs.FolderListing;
import io.aion.programs.ProgramManifest;
import io.aion.programs.ProgramManifest.ProgramFile;
import io.aion.services.NamedFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The files that a services.yml names beside itself, on their way to AION.
 *
 * @param id by which AION knows their list
 * @param lacking those whose content AION does not have yet
 */
record Upload(Path folder, String id, List<ProgramFile> lacking) {

    /** 1 MiB in Base64, which an Ingress lets pass by default. */
    private static final int PIECE = 768 << 10;

    /** A file without these keys saves the call. */
    private static final Pattern MAY_NAME_FILES = Pattern.compile("command|env|readyMade|pages");

    /** Tells AION their list. Empty if there are none, if AION reads this very folder, or if it is too old to take files. */
    static Optional<Upload> announce(Env env, AionApi api, Path folder, String text) {
        if (!MAY_NAME_FILES.matcher(text).find()) {
            return Optional.empty();
        }
        HttpAnswer answer = api.exchange("POST", "/api/file/wanted", "application/yaml", text);
        if (answer.status() == HttpURLConnection.HTTP_NOT_FOUND
                || answer.status() == HttpURLConnection.HTTP_BAD_METHOD) {
            return Optional.empty();
        }
        Json wanted = api.json(answer);
        if (FileAnswer.isSame(folder, Path.of(wanted.at("folder").text()))) {
            return Optional.empty();
        }
        // The user's file decides what leaves this machine.
        ProgramManifest manifest = new ProgramManifest(wanted.at("paths").items().stream()
                .map(Json::text)
                .flatMap(NamedFiles::inside)
                .filter(path -> Arrays.stream(path.split("/")).allMatch(text::contains))
                .flatMap(path -> list(env, folder, path).stream())
                .distinct()
                .toList());
        if (manifest.files().isEmpty()) {
            return Optional.empty();
        }
        Set<String> hashes = Set.copyOf(
                api.send("POST", "/api/file/uploads", "text/plain", new String(manifest.text(), StandardCharsets.UTF_8))
                        .texts());
        return Optional.of(new Upload(
                folder,
                manifest.id(),
                manifest.files().stream()
                        .filter(file -> hashes.contains(file.hash()))
                        .toList()));
    }

    /** Sends the contents. */
    void send(AionApi api) {
        for (ProgramFile file : lacking) {
            try (InputStream in = Files.newInputStream(folder.resolve(file.path()))) {
                for (long from = 0; from == 0 || from < file.size(); from += PIECE) {
                    String path = "/api/file/uploads/" + file.hash() + "?from=" + from + "&size=" + file.size();
                    api.send("PUT", path, "text/plain", Base64.getEncoder().encodeToString(in.readNBytes(PIECE)));
                }
            } catch (IOException e) {
                throw new Failure(ExitCode.WRONG_FILE, file.path() + " can't be read; nothing was changed: " + e);
            }
        }
    }

    /** One that can't travel is no error, because the device may have it by other means. */
    private static List<ProgramFile> list(Env env, Path folder, String path) {
        try {
            return FolderListing.ofUser().beside(folder, path);
        } catch (IOException e) {
            env.say(Table.printable("warning: " + path + " is not sent to AION: "
                    + (e instanceof FileSystemException ? e.toString() : e.getMessage())
                    + " (correct that, or leave files out in the folder's .dockerignore)"));
            return List.of();
        }
    }
}
