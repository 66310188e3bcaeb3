package io.aion.avis.userpages.sending;

import io.aion.avis.signin.ProblemResponses;
import io.aion.avis.userpages.pipeline.AskedFlow;
import io.aion.avis.userpages.pipeline.PipelineAccess;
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
    private static final int MAX_CONCURRENT = 16;
    private static final int WAIT_SECONDS = 5;
    private static final int MAX_FILES = 100;
    /** The maximum file name length in characters, so that any name fits into 255 bytes. */
    private static final int MAX_NAME = 60;
    /** The disk space to keep free. Below 1 GB, RabbitMQ blocks all publishers. */
    private static final long MIN_FREE_BYTES = 1_500_000_000L;

    private final UserPage page;
    private final Path data;
    private final PipelineAccess pipeline;
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT, true);

    public PageSending(UserPage page, Path data, PipelineAccess pipeline) {
        this.page = page;
        this.data = data;
        this.pipeline = pipeline;
    }

    /**
     * Sends a kanban, and waits for RabbitMQ's confirm. With the request parameter {@code ask}, also tracks the flow's
     * reply.
     */
    public SentKanban send(String service, String user, HttpServletRequest request)
            throws IOException, InterruptedException {
        if (!page.sends().contains(service)) {
            throw PageMetadata.notListed(page, "sends", service);
        }
        int number = number(service, Objects.requireNonNullElse(request.getParameter("number"), "1"));
        long length = request.getContentLengthLong();
        if (length < 0) {
            throw ProblemResponses.of(
                    HttpStatus.LENGTH_REQUIRED, "the request needs the length of its body in Content-Length");
        }
        if (length > page.maxSize()) {
            throw ProblemResponses.of(
                    HttpStatus.CONTENT_TOO_LARGE,
                    "the kanban has " + length + " bytes; 'maxSize' of the page " + page.name() + " allows "
                            + page.maxSize());
        }
        // The parameter `ask` names the microservice that must reply, or is empty to accept a reply from any. In the
        // page's JavaScript API, this option is called `from`.
        @Nullable String from = request.getParameter("ask");
        if (from != null) {
            if (!from.isEmpty() && pipeline.feed().file().microservice(from).isEmpty()) {
                throw ProblemException.badRequest("'from' must name a microservice of services.yml");
            }
            if (!pipeline.feed().awaitReading()) {
                throw ProblemException.unavailable("RabbitMQ does not answer; nothing was sent");
            }
        }
        if (!permits.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) {
            throw ProblemResponses.of(
                    HttpStatus.TOO_MANY_REQUESTS, MAX_CONCURRENT + " kanban of this page are on their way already");
        }
        try {
            InputStream body = new BufferedInputStream(request.getInputStream());
            JsonNode head = PageMetadata.parse(firstLine(body));
            String flow = send(service, number, user, head, body, length);
            if (from != null) {
                pipeline.feed().expect(page, new AskedFlow(flow, service, number, from));
            }
            return new SentKanban(flow, service + " " + number + ", flow " + flow + auditedValues(service, head));
        } finally {
            permits.release();
        }
    }

    /**
     * Returns the sent values as a suffix for the audit entry, if the microservice writes to a machine and declares no
     * personal data. Otherwise returns an empty string, because personal data could not be erased from the audit log.
     */
    private String auditedValues(String service, JsonNode head) {
        return pipeline.feed()
                .file()
                .microservice(service)
                .filter(target -> target.has(Trait.REACHES_MACHINE)
                        && target.personalData().isEmpty())
                .map(_ -> ": " + SentKanban.values(head.path("metadata")))
                .orElse("");
    }

    private int number(String service, String text) {
        int scale = pipeline.feed()
                .file()
                .microservice(service)
                .map(target -> target.scale())
                .orElse(0);
        int number = text.matches("[0-9]{1,3}") ? Integer.parseInt(text) : 0;
        if (number < 1 || number > scale) {
            throw ProblemException.badRequest("'" + service + "' has the numbers 1 to " + scale);
        }
        return number;
    }

    private String send(String service, int number, String user, JsonNode head, InputStream body, long length)
            throws IOException, InterruptedException {
        if (head.path("metadata") instanceof ObjectNode metadata) {
            PageMetadata.addSender(metadata, page, user);
        }
        Kanban kanban = PageMetadata.kanban(head.path("metadata"));
        JsonNode files = head.path("files");
        if (files.isEmpty()) {
            return pipeline.calls().send(service, number, kanban);
        }
        if (files.size() > MAX_FILES) {
            throw ProblemResponses.of(
                    HttpStatus.CONTENT_TOO_LARGE, "a kanban from a page may have " + MAX_FILES + " files");
        }
        // Use the folder "received", because the data-sweeper service deletes old files there when the disk is full.
        Path folder = data.resolve(service + "_" + number, "received", "page-" + UUID.randomUUID());
        boolean keep = false;
        try {
            Kanban withFiles = kanban.withFiles(folder.toString(), store(files, body, folder, length));
            // Keep the files from here on, because RabbitMQ may have the kanban even if the send fails.
            keep = true;
            return pipeline.calls().send(service, number, withFiles);
        } finally {
            if (!keep) {
                FileSystemUtils.deleteRecursively(folder);
            }
        }
    }

    private static byte[] firstLine(InputStream body) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = body.read();
                next >= 0 && next != '\n' && line.size() <= PageMetadata.MAX_BYTES;
                next = body.read()) {
            line.write(next);
        }
        return line.toByteArray();
    }

    /** Streams the announced files from the request body into the folder, syncs them, and returns their paths. */
    private List<String> store(JsonNode files, InputStream body, Path folder, long length) {
        List<String> paths = new ArrayList<>();
        try {
            Files.createDirectories(folder);
            if (Files.getFileStore(folder).getUsableSpace() - length < MIN_FREE_BYTES) {
                throw ProblemException.unavailable("the disk has less than 1.5 GB free, so pages may not send files");
            }
            for (JsonNode file : files) {
                Path path = safePath(folder, file.path("name").asString(""));
                long size = file.path("size").asLong(-1);
                try (FileChannel out =
                        FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                    if (size < 0 || out.transferFrom(Channels.newChannel(body), 0, size) < size) {
                        throw ProblemException.badRequest(
                                "the body does not have the bytes that 'size' of a file says");
                    }
                    out.force(true);
                }
                paths.add(path.toString());
            }
            return paths;
        } catch (IOException e) {
            LOG.warn("files of the page {} were not stored: {}", page.name(), e.toString());
            throw ProblemException.unavailable("the files were not stored; AION's log says why");
        }
    }

    /**
     * Returns an unused path in the folder for an untrusted file name, and keeps its extension. The sanitized name
     * can't denote a hidden file, another folder or a command-line option.
     */
    private static Path safePath(Path folder, String rawName) {
        String name = rawName.substring(Math.max(0, rawName.length() - MAX_NAME))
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
