package io.aion.avis.userpages;

import io.aion.avis.logs.lines.Level;
import io.aion.avis.logs.lines.LineCopies;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.Output;
import io.aion.avis.series.SeriesStore;
import io.aion.avis.userpages.followed.ShownKanban;
import io.aion.avis.userpages.pipeline.PageDependencies;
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
 * starts or stops servers to match it. Pages cache kanban (pipeline messages). This class therefore implements
 * {@link LineCopies}, so that a request to erase data also clears that cache.
 */
public final class UserPages implements SmartLifecycle, LineCopies {

    private static final Logger LOG = LoggerFactory.getLogger(UserPages.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final PageDependencies dependencies;
    private final ServicesView view;
    private final SecretFiles secrets;
    private final Map<String, PageServer> servers = new HashMap<>();
    private final Map<String, String> problems = new ConcurrentHashMap<>();
    private final Semaphore stopping = new Semaphore(0);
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
        view = new ServicesView(dependencies.home().servicesFile());
        secrets = new SecretFiles(dependencies.home().root().resolve("secrets"));
    }

    /** Describes the pages that can't be served, or returns an empty string. */
    public String problem() {
        return problems.entrySet().stream()
                .map(one -> describe(one.getKey(), one.getValue()))
                .collect(Collectors.joining("; "));
    }

    ServicesFile file() {
        return view.current();
    }

    PageDependencies dependencies() {
        return dependencies;
    }

    List<State> states() {
        return view.current().pages().values().stream()
                .map(page -> new State(page.name(), page.port(), problems.getOrDefault(page.name(), "")))
                .toList();
    }

    /** Erases cached kanban, by testing each as if its JSON were a log line of its microservice. */
    @Override
    public void erase(Predicate<LogLine> erased) {
        eraseCached(kanban -> erased.test(
                new LogLine(kanban.service(), 0, Output.ANY, Level.NONE, kanban.finished(), kanban.json())));
    }

    /**
     * Erases all cached kanban that are older than the request to erase a person's data. The cache can't tell which
     * kanban derive from that person's data; only the kanban log can.
     */
    @Override
    public void erasePerson(Predicate<Instant> earlier) {
        eraseCached(kanban -> earlier.test(Instant.ofEpochMilli(kanban.finished())));
    }

    private void eraseCached(Predicate<ShownKanban> erased) {
        PipelineAccess shared = pipeline;
        if (shared != null) {
            shared.followed().erase(erased);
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
     * Returns, for each {@code tiles} or {@code rows} entry of the pages, the items (such as machines) that have
     * values.
     */
    Map<ShowItem.Repeat, ShownThings> things() {
        PipelineAccess shared = pipeline;
        return shared == null
                ? Map.of()
                : view.current().pages().values().stream()
                        .flatMap(page -> page.repeats().stream())
                        .distinct()
                        .collect(Collectors.toMap(
                                repeat -> repeat, repeat -> new ShownThings(repeat, shared, List.of())));
    }

    Set<Integer> ports() {
        return view.current().pages().values().stream().map(UserPage::port).collect(Collectors.toSet());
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
        Thread running = thread;
        thread = null;
        stopping.release();
        if (running != null && !Threads.join(running, STOP_TIMEOUT)) {
            LOG.warn("the servers of the pages did not end within {}", STOP_TIMEOUT);
        }
    }

    private void run() {
        try {
            do {
                view.reload();
                serve(view.current().pages());
            } while (!stopping.tryAcquire(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            LOG.debug("interrupted; the pages end");
        } finally {
            serve(Map.of());
        }
    }

    /**
     * Starts and stops servers to match the configured pages. The shared {@link PipelineAccess} is open only while
     * there are pages.
     */
    private void serve(Map<String, UserPage> wanted) {
        // Stop all outdated servers first, because two pages may swap their ports.
        for (PageServer server : List.copyOf(servers.values())) {
            if (!server.page().equals(wanted.get(server.page().name()))) {
                stopServer(server);
            }
        }
        problems.keySet().retainAll(wanted.keySet());
        PipelineAccess open = pipeline;
        if (!wanted.isEmpty()) {
            PipelineAccess shared = open == null ? PipelineAccess.of(dependencies, view::current, series) : open;
            pipeline = shared;
            shared.feed().tick();
            wanted.values().forEach(page -> serve(page, shared));
        } else if (open != null) {
            open.close();
            pipeline = null;
            series.keepOnly(Set.of());
        }
    }

    /** Starts a page's server, or restarts it if its certificate has changed. Logs a problem only when it changes. */
    private void serve(UserPage page, PipelineAccess shared) {
        try {
            String pem = page.certificate().isEmpty() ? "" : secrets.read(page.certificate());
            PageServer running = servers.get(page.name());
            if (running == null || !running.uses(pem)) {
                // Parse the certificate before stopping the old server, so that a half-written file does not take the
                // page down.
                Optional<SslBundle> tls =
                        page.certificate().isEmpty() ? Optional.empty() : Optional.of(PageServer.tls(page, pem));
                if (running != null) {
                    stopServer(running);
                }
                PageServer server = new PageServer(page, pem, tls, new PageServlet(page, dependencies, shared));
                servers.put(page.name(), server);
                LOG.info("the page {} is at {}", page.name(), server.address());
            }
            checkFiles(page);
            problems.remove(page.name());
        } catch (IOException | RuntimeException e) {
            String problem = String.valueOf(e.getMessage());
            if (!problem.equals(problems.put(page.name(), problem))) {
                LOG.error("{}; AION tries again by itself", describe(page.name(), problem));
            }
        }
    }

    /**
     * Throws if the page has no files to serve. A page without a folder is a generated screen, which needs AION's
     * built-in files.
     */
    private void checkFiles(UserPage page) throws IOException {
        if (page.folder().isEmpty()) {
            if (!dependencies.built().has(PageServlet.SCREEN)) {
                throw new IOException(
                        "this AION was built without its web page, which has the screens; install Node.js and npm, and build again");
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
