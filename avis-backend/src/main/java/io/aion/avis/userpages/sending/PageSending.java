package io.aion.avis.userpages.sending;

import io.aion.avis.userpages.pipeline.PipelineAccess;
import io.aion.avis.userpages.pipeline.ReplyTracker;
import io.aion.catalog.Trait;
import io.aion.kanban.Kanban;
import io.aion.services.UserPage;
import io.aion.spring.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends the kanban of one page. A request body is one line of JSON, {@code {metadata, files: [{name, size}]}}, followed
 * by the files' content. This lets files stream to their destination without buffering.
 *
 * <p>A page is a user's web page, defined under {@code pages} in services.yml. Its setting {@code sends} lists the
 * microservices that it may send to.
 */
public final class PageSending {

    private static final Logger LOG = LoggerFactory.getLogger(PageSending.class);
    private static final int MAX_CONCURRENT_SENDS = 16;
    private static final int PERMIT_TIMEOUT_SECONDS = 5;
    private static final int MAX_FILES = 100;
    /** The maximum file name length in characters, so that any name fits into 255 bytes. */
    private static final int MAX_FILE_NAME_LENGTH = 60;
    /** The disk space to keep free. Below 1 GB, RabbitMQ blocks all publishers. */
    private static final long MIN_FREE_BYTES = 1_500_000_000L;

    private final UserPage page;
    private final Path dataDir;
    private final PipelineAccess pipeline;
    private final Semaphore sendPermits = new Semaphore(MAX_CONCURRENT_SENDS, true);

    public PageSending(UserPage page, Path dataDir, PipelineAccess pipeline) {
        this.page = page;
        this.dataDir = dataDir;
        this.pipeline = pipeline;
    }

    /**
     * Sends a kanban, and waits for RabbitMQ's confirm. With the request parameter {@code ask}, also tracks the flow's
     * reply.
     */
    public SentPageKanban send(String service, String user, HttpServletRequest request)
            throws IOException, InterruptedException {
        if (!page.sends().contains(service)) {
            throw PageMetadata.notListedError(page, "sends", service);
        }
        int instanceNumber =
                parseInstanceNumber(service, Objects.requireNonNullElse(request.getParameter("number"), "1"));
        long contentLength = request.getContentLengthLong();
        if (contentLength < 0) {
            throw new ProblemException(
                    HttpStatus.LENGTH_REQUIRED, "the request needs the length of its body in Content-Length");
        }
        if (contentLength > page.maxSize()) {
            throw ProblemException.tooLarge("the kanban is too large (" + contentLength
                    + " bytes); 'maxSize' of the page " + page.name() + " allows " + page.maxSize() + " bytes");
        }
        // The parameter `ask` names the microservice that must reply, or is empty to accept a reply from any. In the
        // page's JavaScript API, this option is called `from`.
        @Nullable String replyService = request.getParameter("ask");
        if (replyService != null) {
            if (!replyService.isEmpty() && pipeline.microservice(replyService).isEmpty()) {
                throw ProblemException.badRequest(
                        "the option 'from' of page.ask() must be the name of a microservice in services.yml");
            }
            if (!pipeline.feed().awaitUpToDate()) {
                throw ProblemException.unavailable("RabbitMQ did not respond; nothing was sent");
            }
        }
        if (!sendPermits.tryAcquire(PERMIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw ProblemException.tooManyRequests("this page is already sending " + MAX_CONCURRENT_SENDS
                    + " kanban at once, which is the maximum. Try again later.");
        }
        try {
            InputStream body = new BufferedInputStream(request.getInputStream());
            JsonNode header = PageMetadata.parse(readFirstLine(body));
            String flowId = send(service, instanceNumber, user, header, body, contentLength);
            if (replyService != null) {
                pipeline.feed().trackReply(page, new ReplyTracker(flowId, service, instanceNumber, replyService));
            }
            return new SentPageKanban(
                    flowId, service + " " + instanceNumber + ", flow " + flowId + auditedValues(service, header));
        } finally {
            sendPermits.release();
        }
    }

    /**
     * Returns the sent values as a suffix for the audit entry, if the microservice writes to a machine and declares no
     * personal data. Otherwise returns an empty string, because personal data could not be erased from the audit log.
     */
    private String auditedValues(String service, JsonNode header) {
        return pipeline.microservice(service)
                .filter(target -> target.has(Trait.REACHES_MACHINE)
                        && target.personalData().isEmpty())
                .map(_ -> ": " + SentPageKanban.formatForAudit(header.path("metadata")))
                .orElse("");
    }

    private int parseInstanceNumber(String service, String text) {
        int scale = pipeline.microservice(service).map(target -> target.scale()).orElse(0);
        int instanceNumber = text.matches("[0-9]{1,3}") ? Integer.parseInt(text) : 0;
        if (instanceNumber < 1 || instanceNumber > scale) {
            throw ProblemException.badRequest(
                    "invalid instance number: the instances of '" + service + "' are numbered 1 to " + scale);
        }
        return instanceNumber;
    }

    private String send(
            String service, int instanceNumber, String user, JsonNode header, InputStream body, long contentLength)
            throws IOException, InterruptedException {
        if (header.path("metadata") instanceof ObjectNode metadata) {
            PageMetadata.addSender(metadata, page, user);
        }
        Kanban kanban = PageMetadata.toKanban(header.path("metadata"));
        JsonNode files = header.path("files");
        if (files.isEmpty()) {
            return pipeline.calls().send(service, instanceNumber, kanban);
        }
        if (files.size() > MAX_FILES) {
            throw ProblemException.tooLarge("a kanban from a page may have at most " + MAX_FILES + " files");
        }
        // Use the folder "received", because the data-sweeper service deletes old files there when the disk is full.
        Path folder = dataDir.resolve(service + "_" + instanceNumber, "received", "page-" + UUID.randomUUID());
        boolean shouldKeepFiles = false;
        try {
            Kanban withFiles = kanban.withFiles(folder.toString(), storeFiles(files, body, folder, contentLength));
            // Keep the files from here on, because RabbitMQ may have the kanban even if the send fails.
            shouldKeepFiles = true;
            return pipeline.calls().send(service, instanceNumber, withFiles);
        } finally {
            if (!shouldKeepFiles) {
                FileSystemUtils.deleteRecursively(folder);
            }
        }
    }

    private static byte[] readFirstLine(InputStream body) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int nextByte = body.read();
                nextByte >= 0 && nextByte != '\n' && line.size() <= PageMetadata.MAX_BYTES;
                nextByte = body.read()) {
            line.write(nextByte);
        }
        return line.toByteArray();
    }

    /** Streams the announced files from the request body into the folder, syncs them, and returns their paths. */
    private List<String> storeFiles(JsonNode files, InputStream body, Path folder, long contentLength) {
        List<String> paths = new ArrayList<>();
        try {
            Files.createDirectories(folder);
            if (Files.getFileStore(folder).getUsableSpace() - contentLength < MIN_FREE_BYTES) {
                throw ProblemException.unavailable(
                        "the disk has less than 1.5 GB free, so web pages may not upload files");
            }
            for (JsonNode file : files) {
                Path path = safePath(folder, file.path("name").asString(""));
                long size = file.path("size").asLong(-1);
                try (FileChannel out =
                        FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                    if (size < 0 || out.transferFrom(Channels.newChannel(body), 0, size) < size) {
                        throw ProblemException.badRequest(
                                "the length of the request body does not match the 'size' values declared for the uploaded files");
                    }
                    out.force(true);
                }
                paths.add(path.toString());
            }
            return paths;
        } catch (IOException e) {
            LOG.warn("files of the page {} were not stored: {}", page.name(), e.toString());
            throw ProblemException.unavailable("could not store the uploaded files. See AION's log for the cause.");
        }
    }

    /**
     * Returns an unused path in the folder for an untrusted file name, and keeps its extension. The sanitized name
     * can't denote a hidden file, another folder or a command-line option.
     */
    private static Path safePath(Path folder, String rawName) {
        String name = rawName.substring(Math.max(0, rawName.length() - MAX_FILE_NAME_LENGTH))
                .replaceAll("[^\\p{L}\\p{M}\\p{N} ._()+-]", "_")
                .replaceFirst("^[.-]|^$", "_");
        Path path;
        try {
            path = folder.resolve(name);
        } catch (InvalidPathException e) {
            // The locale of this process supports only ASCII file names.
            return safePath(folder, name.replaceAll("\\P{ASCII}", "_"));
        }
        for (int n = 2; Files.exists(path); n++) {
            path = folder.resolve(n + "-" + name);
        }
        return path;
    }
}
