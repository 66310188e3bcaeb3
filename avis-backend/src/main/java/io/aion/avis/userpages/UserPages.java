package io.aion.avis.userpages;

import io.aion.avis.logs.lines.LineCopyHolder;
import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import io.aion.avis.series.SeriesStore;
import io.aion.avis.userpages.followed.ShownKanban;
import io.aion.avis.userpages.pipeline.PageDependencies;
import io.aion.avis.userpages.pipeline.PastConditions;
import io.aion.avis.userpages.pipeline.PipelineAccess;
import io.aion.avis.userpages.server.PageServer;
import io.aion.avis.userpages.server.PageServlet;
import io.aion.avis.userpages.show.ShownThings;
import io.aion.services.ServicesFile;
import io.aion.services.ShowItem;
import io.aion.services.UserPage;
import io.aion.spring.ProblemException;
import io.aion.spring.SecretFiles;
import io.aion.spring.ServicesView;
import io.aion.threads.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.context.SmartLifecycle;

/**
 * Runs a web server for each user-defined page in {@code services.yml}. A thread reloads the file once a second, and
 * starts or stops servers to match it. Pages cache kanban. This class therefore implements {@link LineCopyHolder}, so
 * that a request to erase data also clears that cache.
 */
public final class UserPages implements SmartLifecycle, LineCopyHolder {

    private static final Logger LOG = LoggerFactory.getLogger(UserPages.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final PageDependencies dependencies;
    private final ServicesView servicesView;
    private final SecretFiles secrets;
    private final Map<String, PageServer> servers = new HashMap<>();
    private final Map<String, String> problems = new ConcurrentHashMap<>();
    private final Semaphore stopSignal = new Semaphore(0);
    private final SeriesStore series;
    private volatile @Nullable PipelineAccess pipeline;
    private volatile @Nullable Thread thread;

    /**
     * The status of a page.
     *
     * @param problem the reason why the page can't be served, or empty
     */
    record State(String name, int port, String problem) {}

    UserPages(PageDependencies dependencies, SeriesStore series) {
        this.series = series;
        this.dependencies = dependencies;
        servicesView = new ServicesView(dependencies.home().servicesFile());
        servicesView.onChange(file -> PastConditions.store(dependencies.stateFolder(), servicesView.revision(), file));
        secrets = new SecretFiles(dependencies.home().root().resolve("secrets"));
    }

    /** Describes the pages that can't be served, or returns an empty string. */
    public String problem() {
        return problems.entrySet().stream()
                .map(entry -> describe(entry.getKey(), entry.getValue()))
                .collect(Collectors.joining("; "));
    }

    ServicesFile servicesFile() {
        return servicesView.currentWithRenames();
    }

    PageDependencies dependencies() {
        return dependencies;
    }

    List<State> states() {
        return servicesView.current().pages().values().stream()
                .map(page -> new State(page.name(), page.port(), problems.getOrDefault(page.name(), "")))
                .toList();
    }

    /** Erases cached kanban, by testing each as if its JSON were a log line of its microservice. */
    @Override
    public void erase(Predicate<LogLine> shouldErase) {
        eraseCached(kanban -> shouldErase.test(new LogLine(
                kanban.service(), 0, StandardStream.ANY, LineLevel.NONE, kanban.finished(), kanban.json())));
    }

    /**
     * Erases all cached kanban that are older than the request to erase a person's data. The cache can't tell which
     * kanban derive from that person's data; only the kanban log can.
     */
    @Override
    public void erasePerson(Predicate<Instant> isBeforeRequest) {
        eraseCached(kanban -> isBeforeRequest.test(Instant.ofEpochMilli(kanban.finished())));
    }

    private void eraseCached(Predicate<ShownKanban> shouldErase) {
        PipelineAccess access = pipeline;
        if (access != null) {
            access.followed().erase(shouldErase);
            return;
        }
        try {
            // No page is running, but the cache of earlier pages may still be on disk.
            Files.deleteIfExists(PipelineAccess.stateFile(dependencies));
        } catch (IOException e) {
            throw ProblemException.unavailable(PipelineAccess.stateFile(dependencies) + " can't be deleted");
        }
    }

    /**
     * Returns, for each {@code tiles} or {@code rows} entry of the pages, the "things" that have values. A thing is the
     * item, such as a machine, that one tile or row shows.
     */
    Map<ShowItem.Repeat, ShownThings> things() {
        PipelineAccess access = pipeline;
        return access == null
                ? Map.of()
                : servicesView.current().pages().values().stream()
                        .flatMap(page -> page.repeats().stream())
                        .distinct()
                        .collect(Collectors.toMap(
                                repeat -> repeat, repeat -> new ShownThings(repeat, access, List.of())));
    }

    Set<Integer> ports() {
        return servicesView.current().pages().values().stream()
                .map(UserPage::port)
                .collect(Collectors.toSet());
    }

    @Override
    public void start() {
        thread = Thread.ofVirtual().name("pages").start(this::run);
    }

    @Override
    public boolean isRunning() {
        return thread != null;
    }

    @Override
    public void stop() {
        Thread pollThread = thread;
        thread = null;
        stopSignal.release();
        if (pollThread != null && !Threads.join(pollThread, STOP_TIMEOUT)) {
            LOG.warn("the page servers did not stop within {}", STOP_TIMEOUT);
        }
    }

    private void run() {
        try {
            do {
                servicesView.reload();
                serve(servicesView.current().pages());
            } while (!stopSignal.tryAcquire(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            LOG.debug("interrupted while stopping the page servers");
        } finally {
            serve(Map.of());
        }
    }

    /**
     * Starts and stops servers to match the configured pages. The shared {@link PipelineAccess} is open only while
     * there are pages.
     */
    private void serve(Map<String, UserPage> configuredPages) {
        // Stop all outdated servers first, because two pages may swap their ports.
        for (PageServer server : List.copyOf(servers.values())) {
            if (!server.page().equals(configuredPages.get(server.page().name()))) {
                stopServer(server);
            }
        }
        problems.keySet().retainAll(configuredPages.keySet());
        PipelineAccess existing = pipeline;
        if (!configuredPages.isEmpty()) {
            PipelineAccess access =
                    existing == null ? PipelineAccess.of(dependencies, this::servicesFile, series) : existing;
            pipeline = access;
            access.feed().tick();
            configuredPages.values().forEach(page -> serve(page, access));
        } else if (existing != null) {
            existing.close();
            pipeline = null;
            series.recordOnly(Set.of(), Stream::of);
        }
    }

    /** Starts a page's server, or restarts it if its certificate has changed. Logs a problem only when it changes. */
    private void serve(UserPage page, PipelineAccess access) {
        try {
            String pem = page.certificate().isEmpty() ? "" : secrets.read(page.certificate());
            PageServer currentServer = servers.get(page.name());
            if (currentServer == null || !currentServer.usesPem(pem)) {
                // Parse the certificate before stopping the old server, so that a half-written file does not take the
                // page down.
                Optional<SslBundle> tls = page.certificate().isEmpty()
                        ? Optional.empty()
                        : Optional.of(PageServer.parseSslBundle(page, pem));
                if (currentServer != null) {
                    stopServer(currentServer);
                }
                PageServer server = new PageServer(page, pem, tls, new PageServlet(page, dependencies, access));
                servers.put(page.name(), server);
                LOG.info("the page {} is served at {}", page.name(), server.address());
            }
            checkFiles(page);
            problems.remove(page.name());
        } catch (IOException | RuntimeException e) {
            String problem = String.valueOf(e.getMessage());
            if (!problem.equals(problems.put(page.name(), problem))) {
                LOG.error("{}; AION will retry", describe(page.name(), problem));
            }
        }
    }

    /**
     * Throws if the page has no files to serve. A page without a folder is a generated screen, which needs AION's
     * built-in files.
     */
    private void checkFiles(UserPage page) throws IOException {
        if (page.folder().isEmpty()) {
            if (!dependencies.frontendFiles().contains(PageServlet.SCREEN_HTML)) {
                throw new IOException(
                        "a page with a 'show' list needs AION's web UI, but this AION was built without it. Install Node.js and npm, and build AION again");
            }
            return;
        }
        Path folder = dependencies.servicesDir().resolve(page.folder());
        if (!Files.isDirectory(folder) || !Files.isReadable(folder)) {
            throw new IOException("its folder " + folder + " does not exist, or AION may not read it");
        }
        try (Stream<Path> files = Files.list(folder)) {
            if (files.findAny().isEmpty()) {
                throw new IOException("its folder " + folder + " is empty");
            }
        }
    }

    private static String describe(String page, String problem) {
        return "the page " + page + " can't be served: " + problem;
    }

    private void stopServer(PageServer server) {
        servers.remove(server.page().name());
        server.close();
    }
}
