package io.aion.broker.api;

import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.ServicesDir;
import io.aion.lists.LimitsReader;
import io.aion.programs.ProgramManifest;
import io.aion.programs.ProgramManifest.ProgramFile;
import io.aion.services.ProgramPins;
import io.aion.spring.ProblemException;
import io.aion.spring.audit.AuditFilter;
import io.aion.spring.programs.ProgramStore;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Receives uploads of the files that accompany a {@code services.yml}. The files take effect only when the services.yml
 * is applied with the upload's ID.
 *
 * @param writable whether AION may write services.yml and its folder
 */
@RestController
@RequestMapping("/api/file")
public record UploadController(DesiredFile file, ServicesDir servicesDir, boolean writable) {

    /**
     * The files that a client should upload with a services.yml.
     *
     * @param folder the value of {@code AION_SERVICES_DIR}
     * @param paths the files and folders beside services.yml; empty if AION runs from a user's own folder or from a
     *     ConfigMap
     */
    public record WantedFiles(String folder, List<String> paths) {}

    /** Returns the files that should be uploaded with the given services.yml. */
    @AllowedOnStandby
    @PostMapping("/wanted")
    public WantedFiles wanted(@RequestBody byte[] content, HttpServletRequest request) {
        AuditFilter.skip(request);
        return new WantedFiles(
                servicesDir.folder().toAbsolutePath().toString(),
                writable ? servicesDir.filesToUploadFor(file.parseAccepted(content)) : List.of());
    }

    /**
     * Lists the rows with errors in the limits files that are in effect, each as {@code FILE: MACHINE, TAG}. These rows
     * do not keep aionctl from applying a change.
     */
    @AllowedOnStandby
    @GetMapping("/invalid-rows")
    public List<String> invalidRows() {
        return LimitsReader.readInvalidRowIds(
                servicesDir.folder(), file.parseAccepted(file.validText()).overview());
    }

    /**
     * Begins an upload and returns the hashes of the files that AION does not have yet. The body has a line
     * {@code SHA256 SIZE MODE PATH} for each file, sorted by path; the mode is {@code x} for an executable file, and
     * {@code -} otherwise. The SHA-256 of the body is the upload's ID.
     */
    @PostMapping("/uploads")
    public synchronized List<String> begin(@RequestBody byte[] manifestBytes, HttpServletRequest request)
            throws IOException {
        AuditFilter.skip(request);
        ProgramManifest manifest;
        try {
            manifest = ProgramManifest.parse(manifestBytes);
        } catch (IOException e) {
            throw ProblemException.badRequest(String.valueOf(e.getMessage()));
        }
        store().add(manifest);
        Set<String> missingHashes = new LinkedHashSet<>();
        for (ProgramFile entry : manifest.files()) {
            if (!store().hasContent(entry)) {
                missingHashes.add(entry.hash());
            }
        }
        return List.copyOf(missingHashes);
    }

    /**
     * Appends a Base64-encoded chunk to an uploaded file.
     *
     * @param from the offset of the chunk in bytes; 0 starts the file anew. The chunk is always appended, so chunks
     *     must arrive in order
     * @param size the size of the whole file in bytes
     */
    @PutMapping("/uploads/{hash}")
    public synchronized void append(
            @PathVariable String hash,
            @RequestParam long from,
            @RequestParam long size,
            @RequestBody(required = false) byte @Nullable [] piece,
            HttpServletRequest request)
            throws IOException {
        AuditFilter.skip(request);
        if (!ProgramPins.VERSION_ID.matcher(hash).matches()) {
            throw ProblemException.badRequest("the name of an upload must be its SHA-256, in lower case");
        }
        store().requireSpace(size - from);
        Path partialFile = ProgramStore.partialPath(store().contentPath(hash));
        if (from == 0) {
            Files.deleteIfExists(partialFile);
        }
        Files.write(partialFile, decodeBase64(piece), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        // After the last chunk, the store accepts the file only if its content matches the hash.
        if (Files.size(partialFile) >= size && !store().verifyAndCommit(new ProgramFile("", hash, size, false))) {
            throw ProblemException.conflict(
                    "a file changed while it was uploaded, so nothing was applied. Apply services.yml again");
        }
    }

    private static byte[] decodeBase64(byte @Nullable [] chunk) {
        try {
            return chunk == null ? new byte[0] : Base64.getDecoder().decode(chunk);
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest("the body is not Base64");
        }
    }

    private ProgramStore store() {
        return new ProgramStore(servicesDir.home());
    }
}
