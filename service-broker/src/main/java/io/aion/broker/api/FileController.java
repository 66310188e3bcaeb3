package io.aion.broker.api;

import io.aion.broker.runtime.pods.PublishedPorts;
import io.aion.fleet.desired.ApplyException;
import io.aion.fleet.desired.ApplyResult;
import io.aion.fleet.desired.Author;
import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.MaskedYaml;
import io.aion.fleet.desired.Revision;
import io.aion.fleet.desired.RevisionChanges;
import io.aion.fleet.desired.ServicesDir;
import io.aion.fleet.master.FolderApplier;
import io.aion.programs.ContentHash;
import io.aion.services.Fault;
import io.aion.services.ProgramPins;
import io.aion.services.change.Change;
import io.aion.spring.ApiToken;
import io.aion.spring.CallerHeaders;
import io.aion.spring.ProblemException;
import io.aion.spring.audit.AuditEntry;
import io.aion.spring.audit.AuditFilter;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Reads and applies {@code services.yml}. Secrets are masked for callers without the API token.
 *
 * <p>AION may append comment lines to the file that pin the program versions for worker devices ({@link ProgramPins}).
 * The ETag ignores these lines.
 */
@RestController
@RequestMapping("/api/file")
public record FileController(
        DesiredFile file,
        FolderApplier folderApplier,
        ApiToken token,
        ServicesDir servicesDir,
        PublishedPorts ports,
        ApplicationEventPublisher publisher) {

    private static final String YAML_MEDIA_TYPE = "application/yaml;charset=UTF-8";

    private static final String ANY_ETAG = "*";

    /**
     * How long a request waits for the new file to take effect. A file that reroutes messages takes effect only after
     * the old queues have drained. The limit is shorter than the timeouts of clients. If it expires, the change still
     * completes in the background.
     */
    private static final Duration TAKE_EFFECT_TIMEOUT = Duration.ofSeconds(25);

    /** The event that is published when an invalid file is rejected, except in a dry run. */
    public record FileRefusedEvent(String firstError) {}

    /**
     * Returns the last valid file. With the API token, the response has an ETag for {@code If-Match}. Without the
     * token, secrets are masked, so the text must not be applied again.
     *
     * @param written whether to return the file as stored, even if it has errors. Ignored without the token, because
     *     secrets can't be masked in an invalid file
     */
    @AllowedOnStandby
    @GetMapping(produces = YAML_MEDIA_TYPE)
    public ResponseEntity<byte[]> text(
            @RequestParam(defaultValue = "false") boolean written,
            @RequestHeader(name = "Authorization", required = false) @Nullable String authorization) {
        if (!token.isBearerOf(authorization)) {
            return ResponseEntity.ok(maskSecrets(file.validText()));
        }
        byte[] text = written ? file.sourceText() : file.validText();
        return ResponseEntity.ok().eTag(ContentHash.of(ProgramPins.strip(text))).body(text);
    }

    /** Returns the errors and warnings of the stored file. */
    @AllowedOnStandby
    @GetMapping("/faults")
    public List<Fault> faults() {
        return file.faults();
    }

    /**
     * Replaces the file or, with {@code dryRun}, only reports what would change.
     *
     * @param rollback whether the text is an earlier revision; if so, workers get the program versions that the
     *     revision pins, not the current content of the program folders
     * @param upload the ID of the files that were uploaded with the text
     * @param ifMatch the ETag of the edited text; the request fails if the file has changed since
     */
    @PutMapping
    public ResponseEntity<ApplyResult> apply(
            @RequestBody(required = false) byte @Nullable [] content,
            @RequestParam(defaultValue = "false") boolean dryRun,
            @RequestParam(defaultValue = "false") boolean rollback,
            @RequestParam(defaultValue = "") String upload,
            @RequestHeader(name = "If-Match", defaultValue = ANY_ETAG) String ifMatch,
            HttpServletRequest request)
            throws ApplyException, IOException, InterruptedException {
        byte[] text = orEmpty(content);
        if (dryRun) {
            AuditFilter.skip(request);
            return toResponse(folderApplier.preview(text, requireValidUploadId(upload), rollback), text);
        }
        AuditFilter.describe(request, (rollback ? "back to " : "") + "services.yml", AuditEntry.DONE);
        ApplyResult result = folderApplier.apply(
                text,
                requireValidUploadId(upload),
                rollback,
                current -> ifMatch.equals(ANY_ETAG)
                        || ifMatch.contains('"' + ContentHash.of(ProgramPins.strip(current)) + '"'),
                Author.of(CallerHeaders.user(request), CallerHeaders.client(request)));
        if (result.wasRejected()) {
            publisher.publishEvent(new FileRefusedEvent(ApplyResult.firstError(result.faults())));
            return toResponse(result, text);
        }
        if (result.changed()) {
            file.awaitNoPendingFile(TAKE_EFFECT_TIMEOUT);
        }
        return toResponse(result.withAddresses(ports.addresses()), text);
    }

    /** Returns what applying a file would change. */
    @AllowedOnStandby
    @PostMapping("/diff")
    public ResponseEntity<ApplyResult> diff(
            @RequestBody(required = false) byte @Nullable [] content,
            @RequestParam(defaultValue = "false") boolean rollback,
            @RequestParam(defaultValue = "") String upload)
            throws IOException {
        byte[] text = orEmpty(content);
        return toResponse(folderApplier.preview(text, requireValidUploadId(upload), rollback), text);
    }

    /** Returns the stored revisions of the file. */
    @AllowedOnStandby
    @GetMapping("/revisions")
    public List<Revision> revisions() throws IOException {
        return file.revisions();
    }

    /** Returns the text of one revision. Secrets are masked unless the caller has the API token. */
    @AllowedOnStandby
    @GetMapping(path = "/revisions/{id}", produces = YAML_MEDIA_TYPE)
    public byte[] revision(
            @PathVariable String id,
            @RequestHeader(name = "Authorization", required = false) @Nullable String authorization)
            throws IOException {
        byte[] content = file.revisionText(id)
                .orElseThrow(() -> ProblemException.notFound(
                        "there is no revision " + id + "; GET /api/file/revisions lists them"));
        return token.isBearerOf(authorization) ? content : maskSecrets(content);
    }

    /** Returns what a revision changed, without secrets. */
    @AllowedOnStandby
    @GetMapping("/revisions/{id}/changes")
    public List<Change> changes(@PathVariable String id) throws IOException {
        return RevisionChanges.of(file, id)
                .orElseThrow(
                        () -> ProblemException.notFound(
                                "revision " + id
                                        + " does not exist, or has no valid earlier revision to compare with; GET /api/file/revisions lists the revisions"));
    }

    private static byte[] maskSecrets(byte[] content) {
        try {
            // Remove the lines that pin program versions too, because a version's ID gives access to the program's
            // files.
            return MaskedYaml.mask(ProgramPins.strip(content)).getBytes(StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw ProblemException.conflict(e.getMessage() + ", so only callers with the API token may read the file");
        }
    }

    private static String requireValidUploadId(String uploadId) {
        if (!uploadId.isEmpty() && !ProgramPins.VERSION_ID.matcher(uploadId).matches()) {
            throw ProblemException.badRequest(
                    "'upload' must be the SHA-256 hash of the uploaded file list, in lower case");
        }
        return uploadId;
    }

    private static byte[] orEmpty(byte @Nullable [] content) {
        return content == null ? new byte[0] : content;
    }

    private ResponseEntity<ApplyResult> toResponse(ApplyResult result, byte[] text) {
        return result.wasRejected()
                ? ResponseEntity.status(HttpStatus.UNPROCESSABLE_CONTENT).body(result)
                : ResponseEntity.ok(result.withServicesDir(servicesDir.pathsUsedBy(text)));
    }
}
