package io.aion.broker.api;

import io.aion.broker.runtime.pods.PublishedPorts;
import io.aion.fleet.desired.Applied;
import io.aion.fleet.desired.Author;
import io.aion.fleet.desired.CannotApply;
import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.MaskedYaml;
import io.aion.fleet.desired.Revision;
import io.aion.fleet.desired.RevisionChanges;
import io.aion.fleet.desired.ServicesDir;
import io.aion.fleet.master.FolderApply;
import io.aion.programs.ContentHash;
import io.aion.services.Fault;
import io.aion.services.ProgramPins;
import io.aion.services.change.Change;
import io.aion.spring.ApiToken;
import io.aion.spring.CallerHeaders;
import io.aion.spring.Problem;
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

/** {@code services.yml} over HTTP. Secrets are shown to those alone who show the token. */
@RestController
@RequestMapping("/api/file")
public final class FileController {

    private static final String YAML = "application/yaml;charset=UTF-8";
    private static final String BEARER = "Bearer ";
    private static final String ANY = "*";

    /** For a file that moves an edge. It takes effect later by itself, so no client need run into its time limit. */
    private static final Duration EFFECT_WAIT = Duration.ofSeconds(25);

    private final DesiredFile file;
    private final FolderApply folder;
    private final PublishedPorts ports;
    private final ApiToken token;
    private final ServicesDir servicesDir;
    private final ApplicationEventPublisher publisher;

    /** Published when a file with errors was to be applied, but not for a dry run. */
    public record Refused(String firstError) {}

    public FileController(
            DesiredFile file,
            FolderApply folder,
            ApiToken token,
            ServicesDir servicesDir,
            PublishedPorts ports,
            ApplicationEventPublisher publisher) {
        this.file = file;
        this.folder = folder;
        this.ports = ports;
        this.token = token;
        this.servicesDir = servicesDir;
        this.publisher = publisher;
    }

    /**
     * The last good file. With the token, its ETag is for {@code If-Match}: without it the text has no secrets, and must not
     * come back.
     *
     * @param written with the token: the file as it lies there, also with errors. Secrets in such a text can't be found, so
     *     nobody else gets it
     */
    @AlsoStandingBy
    @GetMapping(produces = YAML)
    public ResponseEntity<byte[]> text(
            @RequestParam(defaultValue = "false") boolean written,
            @RequestHeader(name = "Authorization", required = false) @Nullable String authorization) {
        if (!trusted(authorization)) {
            return ResponseEntity.ok(masked(file.text()));
        }
        byte[] text = written ? file.written() : file.text();
        return ResponseEntity.ok()
                .eTag(ContentHash.of(ProgramPins.without(text)))
                .body(text);
    }

    /** What is to be said of the file as it lies there now. */
    @AlsoStandingBy
    @GetMapping("/faults")
    public List<Fault> faults() {
        return file.faults();
    }

    /**
     * Replaces it; with {@code dryRun} only says what that would change.
     *
     * @param rollback the text is a revision: workers get the programs that it pins, and not the folders as they are now
     * @param upload id of the files that were uploaded with it
     * @param ifMatch ETag of the text that was changed: another one than that is not replaced
     */
    @PutMapping
    public ResponseEntity<Applied> apply(
            @RequestBody(required = false) byte @Nullable [] content,
            @RequestParam(defaultValue = "false") boolean dryRun,
            @RequestParam(defaultValue = "false") boolean rollback,
            @RequestParam(defaultValue = "") String upload,
            @RequestHeader(name = "If-Match", defaultValue = ANY) String ifMatch,
            HttpServletRequest request)
            throws CannotApply, IOException, InterruptedException {
        byte[] text = orEmpty(content);
        if (dryRun) {
            AuditFilter.skip(request);
            return answer(folder.compare(text, checked(upload), rollback), text);
        }
        AuditFilter.describe(request, (rollback ? "back to " : "") + "services.yml", AuditEntry.DONE);
        Applied applied = folder.apply(
                text,
                checked(upload),
                rollback,
                there ->
                        ifMatch.equals(ANY) || ifMatch.contains('"' + ContentHash.of(ProgramPins.without(there)) + '"'),
                Author.of(CallerHeaders.user(request), CallerHeaders.client(request)));
        if (applied.wrong()) {
            publisher.publishEvent(new Refused(Applied.firstError(applied.faults())));
            return answer(applied, text);
        }
        if (applied.changed()) {
            file.awaitEffect(EFFECT_WAIT);
        }
        return answer(applied.withAddresses(ports.addresses()), text);
    }

    /** What a file would change. */
    @AlsoStandingBy
    @PostMapping("/diff")
    public ResponseEntity<Applied> diff(
            @RequestBody(required = false) byte @Nullable [] content,
            @RequestParam(defaultValue = "false") boolean rollback,
            @RequestParam(defaultValue = "") String upload)
            throws IOException {
        byte[] text = orEmpty(content);
        return answer(folder.compare(text, checked(upload), rollback), text);
    }

    /** The revisions of the file that AION keeps. */
    @AlsoStandingBy
    @GetMapping("/revisions")
    public List<Revision> revisions() throws IOException {
        return file.revisions();
    }

    /** The text of one revision. Secrets are masked unless the caller may change the file. */
    @AlsoStandingBy
    @GetMapping(path = "/revisions/{id}", produces = YAML)
    public byte[] revision(
            @PathVariable String id,
            @RequestHeader(name = "Authorization", required = false) @Nullable String authorization)
            throws IOException {
        byte[] content = file.revision(id)
                .orElseThrow(
                        () -> Problem.notFound("there is no revision " + id + "; GET /api/file/revisions lists them"));
        return trusted(authorization) ? content : masked(content);
    }

    /** What a revision changed, without secrets. */
    @AlsoStandingBy
    @GetMapping("/revisions/{id}/changes")
    public List<Change> changes(@PathVariable String id) throws IOException {
        return RevisionChanges.of(file, id)
                .orElseThrow(() -> Problem.notFound("there is no revision " + id
                        + " with a valid one before it; GET /api/file/revisions lists them"));
    }

    private boolean trusted(@Nullable String authorization) {
        return authorization != null
                && authorization.startsWith(BEARER)
                && token.matches(authorization.substring(BEARER.length()));
    }

    private static byte[] masked(byte[] content) {
        try {
            // Who knows the id of a program can read its files.
            return MaskedYaml.of(ProgramPins.without(content)).getBytes(StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw Problem.conflict(e.getMessage() + ", so only callers with the token may read it");
        }
    }

    private static String checked(String upload) {
        if (!upload.isEmpty() && !ProgramPins.ID.matcher(upload).matches()) {
            throw Problem.badRequest("'upload' must be the SHA-256 of a list of files, in lower case");
        }
        return upload;
    }

    private static byte[] orEmpty(byte @Nullable [] content) {
        return content == null ? new byte[0] : content;
    }

    private ResponseEntity<Applied> answer(Applied applied, byte[] text) {
        return applied.wrong()
                ? ResponseEntity.status(HttpStatus.UNPROCESSABLE_CONTENT).body(applied)
                : ResponseEntity.ok(applied.with(servicesDir.usedBy(text)));
    }
}
