package io.aion.ctl.command.file;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.api.ApiResponse;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import io.aion.programs.FolderListing;
import io.aion.programs.ProgramManifest;
import io.aion.programs.ProgramManifest.ProgramFile;
import io.aion.services.NamedFiles;
import io.aion.services.split.OfflineFile;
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
 * Uploads the files that a services.yml refers to.
 *
 * @param manifestId the id of the manifest, which lists each file's path, size and hash
 * @param missingFiles the files whose content AION does not have yet
 */
record FileUpload(Path folder, String manifestId, List<ProgramFile> missingFiles) {

    /**
     * The chunk size. Encoded as Base64, a chunk takes 1 MiB, which is the default request size limit of a Kubernetes
     * Ingress.
     */
    private static final int CHUNK_BYTES = 768 << 10;

    /** Matches the keys of services.yml that can refer to files. Without such a key, there is nothing to upload. */
    private static final Pattern FILE_REFERENCE_KEYS = Pattern.compile("command|env|readyMade|pages");

    /**
     * Asks AION which paths the services.yml refers to, and sends a manifest of the local files at those paths. Returns
     * empty if there are no files, if AION uses this folder directly, or if AION is too old to accept uploads.
     *
     * <p>First builds the programs that are uploaded, or that AION sends from this folder to its workers.
     */
    static Optional<FileUpload> announce(Env env, AionApi api, Path folder, String yamlText, ProgramBuild build) {
        if (!FILE_REFERENCE_KEYS.matcher(yamlText).find()) {
            return Optional.empty();
        }
        ApiResponse response = api.exchange("POST", "/api/file/wanted", "application/yaml", yamlText);
        if (response.status() == HttpURLConnection.HTTP_NOT_FOUND
                || response.status() == HttpURLConnection.HTTP_BAD_METHOD) {
            return Optional.empty();
        }
        Json references = api.parseJson(response);
        if (FileResponse.isSameFile(folder, Path.of(references.text("folder")))) {
            // Parse only if necessary: loading the parser takes longer than the rest of the command.
            if (yamlText.contains("targetNode")) {
                OfflineFile parsed = OfflineFile.read(yamlText.getBytes(StandardCharsets.UTF_8), "", Set.of());
                parsed.splitFile().workerParts().values().stream()
                        .flatMap(part -> part.file().microservices().values().stream())
                        .flatMap(service -> NamedFiles.ofProgram(service).stream())
                        .distinct()
                        .forEach(path -> build.run(env, folder.resolve(path)));
            }
            return Optional.empty();
        }
        // Whatever the server asks for, upload a path only if each of its segments occurs in the user's services.yml.
        List<String> paths = references.texts("paths").stream()
                .flatMap(NamedFiles::normalize)
                .filter(path -> Arrays.stream(path.split("/")).allMatch(yamlText::contains))
                .toList();
        paths.forEach(path -> build.run(env, folder.resolve(path)));
        ProgramManifest manifest = new ProgramManifest(paths.stream()
                .flatMap(path -> listFiles(env, folder, path).stream())
                .distinct()
                .toList());
        if (manifest.files().isEmpty()) {
            return Optional.empty();
        }
        // AION responds with the hashes of the files that it lacks.
        Set<String> missingHashes = Set.copyOf(api.send(
                        "POST",
                        "/api/file/uploads",
                        "text/plain",
                        new String(manifest.toBytes(), StandardCharsets.UTF_8))
                .texts());
        return Optional.of(new FileUpload(
                folder,
                manifest.id(),
                manifest.files().stream()
                        .filter(file -> missingHashes.contains(file.hash()))
                        .toList()));
    }

    /** Uploads the missing files in chunks. */
    void send(AionApi api) {
        for (ProgramFile file : missingFiles) {
            try (InputStream in = Files.newInputStream(folder.resolve(file.path()))) {
                // An empty file also needs one request.
                for (long offset = 0; offset == 0 || offset < file.size(); offset += CHUNK_BYTES) {
                    String path = "/api/file/uploads/" + file.hash() + "?from=" + offset + "&size=" + file.size();
                    api.send("PUT", path, "text/plain", Base64.getEncoder().encodeToString(in.readNBytes(CHUNK_BYTES)));
                }
            } catch (IOException e) {
                throw new CommandFailedException(
                        ExitCode.WRONG_FILE, file.path() + " can't be read; nothing was changed: " + e);
            }
        }
    }

    /** Lists the files below a path. A failure is only a warning, because the device may already have the files. */
    private static List<ProgramFile> listFiles(Env env, Path folder, String path) {
        try {
            return FolderListing.ofUser().listRelative(folder, path);
        } catch (IOException e) {
            env.printErr(Table.printable("warning: " + path + " was not uploaded to AION: "
                    + (e instanceof FileSystemException ? e.toString() : e.getMessage())
                    + " (fix this, or exclude files in the folder's .dockerignore)"));
            return List.of();
        }
    }
}
