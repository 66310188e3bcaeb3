package io.aion.avis.userpages.server;

import io.aion.avis.signin.access.Role;
import io.aion.avis.userpages.pipeline.PageDependencies;
import io.aion.avis.userpages.pipeline.PipelineAccess;
import io.aion.services.UserPage;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.websocket.CloseReason;
import jakarta.websocket.DeploymentException;
import jakarta.websocket.Endpoint;
import jakarta.websocket.EndpointConfig;
import jakarta.websocket.Extension;
import jakarta.websocket.PongMessage;
import jakarta.websocket.Session;
import jakarta.websocket.server.ServerContainer;
import jakarta.websocket.server.ServerEndpointConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The WebSocket of one browser that shows a user-defined page, an entry of {@code pages} in services.yml. The browser
 * subscribes to data, such as a microservice's kanban or the reply to a kanban that it has sent. Each message from the
 * browser lists all its subscriptions, so reconnecting needs no server state.
 *
 * <p>A dedicated thread sends the {@link PageUpdates} without queuing, so a slow browser blocks only that thread. The
 * signal {@code pipeline.changes()} wakes the thread.
 */
final class PageSocket extends Endpoint {

    private static final Logger LOG = LoggerFactory.getLogger(PageSocket.class);
    /** The browser reconnects after three missed heartbeats. */
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(5);

    private static final Duration PONG_TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_MESSAGE_CHARS = 32 << 10;
    /** The base of the application's close codes. Each is 4000 plus the equivalent HTTP status. */
    private static final int CLOSE_CODE_BASE = 4_000;

    private final UserPage page;
    private final PageDependencies dependencies;
    private final PipelineAccess pipeline;
    /** Limits the page's open sockets. Each socket holds one permit. */
    private final Semaphore browserPermits;

    private final Supplier<PageUpdates> updatesFactory;
    private final CallRateLimiter messageLimiter;
    private volatile @Nullable JsonNode subscriptions;
    private volatile long lastPongNanos = System.nanoTime();

    PageSocket(
            UserPage page,
            PageDependencies dependencies,
            PipelineAccess pipeline,
            Semaphore browserPermits,
            Supplier<PageUpdates> updatesFactory) {
        this.updatesFactory = updatesFactory;
        this.page = page;
        this.dependencies = dependencies;
        this.pipeline = pipeline;
        this.browserPermits = browserPermits;
        // A browser resends its subscriptions twice for each reply that it awaits: to add the flow, and to remove it.
        // Allow another 100 messages a second for other changes.
        messageLimiter = new CallRateLimiter(2 * page.maxRate() + 100, System::nanoTime);
    }

    /** Upgrades the request to a WebSocket. */
    void accept(HttpServletRequest request, HttpServletResponse response) throws IOException, ServletException {
        ServerEndpointConfig config = ServerEndpointConfig.Builder.create(PageSocket.class, "/aion/socket")
                .configurator(new ServerEndpointConfig.Configurator() {
                    @Override
                    public <T> T getEndpointInstance(Class<T> type) {
                        return type.cast(PageSocket.this);
                    }

                    /** Disables compression, which would be repeated for every browser. */
                    @Override
                    public List<Extension> getNegotiatedExtensions(
                            List<Extension> installed, List<Extension> requested) {
                        return List.of();
                    }
                })
                .build();
        try {
            ((ServerContainer) request.getServletContext().getAttribute(ServerContainer.class.getName()))
                    .upgradeHttpToWebSocket(request, response, config, Map.of());
        } catch (DeploymentException e) {
            throw new ServletException(e);
        }
    }

    @Override
    public void onOpen(Session socket, EndpointConfig config) {
        if (!browserPermits.tryAcquire()) {
            close(socket, HttpStatus.TOO_MANY_REQUESTS);
            return;
        }
        socket.setMaxTextMessageBufferSize(MAX_MESSAGE_CHARS);
        socket.addMessageHandler(PongMessage.class, _ -> lastPongNanos = System.nanoTime());
        socket.addMessageHandler(String.class, text -> {
            if (messageLimiter.tryAcquire()) {
                subscriptions = JsonMapper.shared().readTree(text);
                pipeline.changes().raise();
            } else {
                close(socket, HttpStatus.TOO_MANY_REQUESTS);
            }
        });
        Thread.ofVirtual().name("page " + page.name()).start(() -> run(socket));
    }

    @Override
    public void onClose(Session socket, CloseReason reason) {
        pipeline.changes().raise();
    }

    @Override
    public void onError(Session socket, Throwable error) {
        LOG.debug("a WebSocket of the page {} failed: {}", page.name(), error.toString());
    }

    /**
     * Sends updates after each change and with each heartbeat, until the socket closes, pongs stop, or the session
     * ends.
     */
    private void run(Session socket) {
        HttpStatus closeStatus = HttpStatus.REQUEST_TIMEOUT;
        try (PageUpdates updates = updatesFactory.get()) {
            // The number of change signals seen so far. With -1, the first wait returns at once.
            long signalCount = -1;
            long lastHeartbeatNanos = System.nanoTime() - HEARTBEAT_INTERVAL.toNanos();
            while (socket.isOpen() && System.nanoTime() - lastPongNanos < PONG_TIMEOUT.toNanos()) {
                long nanosUntilHeartbeat = subscriptions == null
                        ? HEARTBEAT_INTERVAL.toNanos()
                        : lastHeartbeatNanos + HEARTBEAT_INTERVAL.toNanos() - System.nanoTime();
                signalCount = pipeline.changes().await(signalCount, Duration.ofNanos(nanosUntilHeartbeat));
                JsonNode request = subscriptions;
                if (request == null) {
                    continue;
                }
                Optional<String> user =
                        dependencies.signIn().user(page, request.path("session").asString(""));
                if (user.isEmpty()) {
                    closeStatus = HttpStatus.UNAUTHORIZED;
                    break;
                }
                boolean isHeartbeatDue = System.nanoTime() - lastHeartbeatNanos >= HEARTBEAT_INTERVAL.toNanos();
                if (isHeartbeatDue) {
                    lastHeartbeatNanos = System.nanoTime();
                    socket.getBasicRemote().sendPing(ByteBuffer.allocate(0));
                }
                Optional<Role> role =
                        dependencies.signIn().role(page, request.path("session").asString(""));
                if (updates.send(request, user.get(), role, isHeartbeatDue, socket.getBasicRemote()::sendText)) {
                    Thread.sleep(batchDelay());
                }
            }
        } catch (IOException | IllegalStateException | JacksonException | InterruptedException e) {
            LOG.debug("a browser of the page {} disconnected: {}", page.name(), e.toString());
        } finally {
            browserPermits.release();
            close(socket, closeStatus);
        }
    }

    /**
     * Returns the delay that lets a fast microservice's kanban gather into one frame: 3 ms per open browser, but
     * between 40 and 150 ms. It grows with the number of browsers, so that serving them takes little CPU time from the
     * microservices.
     */
    private Duration batchDelay() {
        long openBrowsers = PageServlet.MAX_BROWSERS - browserPermits.availablePermits();
        return Duration.ofMillis(Math.clamp(3 * openBrowsers, 40, 150));
    }

    private static void close(Session socket, HttpStatus status) {
        try {
            socket.close(new CloseReason(
                    CloseReason.CloseCodes.getCloseCode(CLOSE_CODE_BASE + status.value()), status.getReasonPhrase()));
        } catch (IOException | IllegalStateException e) {
            LOG.debug("a socket was closed already: {}", e.toString());
        }
    }
}
