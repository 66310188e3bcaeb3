package io.aion.avis.userpages.server;

import io.aion.avis.signin.ProblemResponses;
import io.aion.avis.userpages.followed.JsonText;
import io.aion.avis.userpages.pipeline.PageDependencies;
import io.aion.avis.userpages.pipeline.PipelineAccess;
import io.aion.avis.userpages.sending.PageMetadata;
import io.aion.avis.userpages.sending.PageSending;
import io.aion.avis.userpages.sending.PageStatics;
import io.aion.avis.userpages.show.PageShow;
import io.aion.services.ShowItem;
import io.aion.services.UserPage;
import io.aion.spring.ApiGuard;
import io.aion.spring.ProblemException;
import io.aion.spring.ServiceResponse;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.web.ErrorResponseException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Handles all requests to one user-defined page. Paths under {@code /aion/} are the page's API, which checks the origin
 * and, where required, the session. Other paths are files from the page's folder. A page without a folder is a
 * "screen", a dashboard that AION generates.
 */
@SuppressWarnings("serial") // never serialized
public final class PageServlet extends HttpServlet {

    /** The maximum number of open browser tabs per page. Each takes about 100 KB. */
    static final int MAX_BROWSERS = 100;

    /** The entry point of generated screens among the files of avis-frontend. */
    public static final String SCREEN_HTML = "/screen.html";

    private static final Logger LOG = LoggerFactory.getLogger(PageServlet.class);
    private static final String API_PREFIX = "/aion/";
    private static final Pattern SCREEN_FILE_PATHS = Pattern.compile("/|/mark\\.svg|/assets/.*");
    private static final String BEARER_PREFIX = "Bearer ";
    /** Hosts that are safe from DNS rebinding: IP addresses and local network names. */
    private static final Pattern LOCAL_HOST_NAME =
            Pattern.compile("(?i)[^.]+|[0-9.]+|\\[.*]|.*\\.(local|localhost|internal|home\\.arpa)");

    private static final List<String> RELAYED_FILE_HEADERS = List.of(
            "Content-Type",
            "Content-Length",
            "Content-Disposition",
            "Content-Range",
            "Accept-Ranges",
            "Content-Security-Policy");

    private final UserPage page;
    private final PageDependencies dependencies;
    private final PipelineAccess pipeline;
    private final PageFolder folder;
    private final PageSending sending;
    private final PageStatics statics;
    private final PageShow show;
    /** Supplies the version of the page's code. Open browsers reload when it changes. */
    private final Supplier<String> versionSupplier;

    private final SignInForm signInForm;
    private final CallRateLimiter rateLimiter;
    /** Limits the page's open WebSockets. */
    private final Semaphore browserPermits = new Semaphore(MAX_BROWSERS);

    public PageServlet(UserPage page, PageDependencies dependencies, PipelineAccess pipeline) {
        this.page = page;
        this.dependencies = dependencies;
        this.pipeline = pipeline;
        folder = new PageFolder(dependencies.servicesDir().resolve(page.folder()));
        sending = new PageSending(page, dependencies.home().data(), pipeline);
        statics = new PageStatics(page, pipeline);
        show = new PageShow(page, dependencies.home().data(), pipeline, dependencies.clock());
        versionSupplier = page.folder().isEmpty()
                ? () -> dependencies.frontendFiles().contentHash(SCREEN_HTML)
                : new PageVersion(dependencies.servicesDir().resolve(page.folder()))::current;
        signInForm = new SignInForm(page, dependencies.signIn());
        rateLimiter = new CallRateLimiter(page.maxRate(), System::nanoTime);
    }

    @Override
    public void init() {
        folder.setServletContext(getServletContext());
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader("Cross-Origin-Resource-Policy", "same-origin");
        response.setHeader("Content-Security-Policy", "frame-ancestors 'self'");
        response.setHeader("Cache-Control", "no-cache");
        try {
            checkHost(request.getServerName());
            String path = Objects.requireNonNullElse(request.getPathInfo(), "/");
            if (path.startsWith(API_PREFIX)) {
                response.setHeader("Cache-Control", "no-store");
                handleApi(path.substring(API_PREFIX.length()), request, response);
            } else if (request.getHeader("Service-Worker") != null && page.access() != UserPage.Access.OPEN) {
                throw ProblemException.forbidden(
                        "a page that requires sign-in may not register a service worker, because the worker could read the password");
            } else if (page.folder().isEmpty()) {
                serveScreen(path, request, response);
            } else {
                folder.serve(path, request, response);
            }
        } catch (ErrorResponseException e) {
            ProblemResponses.write(
                    response,
                    HttpStatus.valueOf(e.getStatusCode().value()),
                    String.valueOf(e.getBody().getDetail()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            ProblemResponses.write(response, HttpStatus.SERVICE_UNAVAILABLE, "AION is stopping");
        } catch (IOException e) {
            LOG.debug("a browser of the page {} disconnected: {}", page.name(), e.toString());
        }
    }

    private void serveScreen(String path, HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        if (!ApiGuard.isReadOnly(request)
                || !SCREEN_FILE_PATHS.matcher(path).matches()
                || !dependencies.frontendFiles().send(path.equals("/") ? SCREEN_HTML : path, request, response)) {
            throw ProblemException.notFound("the requested file does not exist on this web page");
        }
    }

    /**
     * Rejects unknown host names, to prevent DNS rebinding. A page with a certificate needs no such check, because the
     * browser verifies the name.
     */
    private void checkHost(String host) {
        if (page.certificate().isEmpty()
                && !LOCAL_HOST_NAME.matcher(host).matches()
                && dependencies.allowedHosts().stream().noneMatch(host::equalsIgnoreCase)) {
            throw new ProblemException(
                    HttpStatus.MISDIRECTED_REQUEST,
                    "the host name in the request's URL is not a known name of this host. To allow that name, add it to aion.api.allowed-hosts");
        }
    }

    private void handleApi(String path, HttpServletRequest request, HttpServletResponse response)
            throws IOException, InterruptedException, ServletException {
        @Nullable String origin = request.getHeader("Origin");
        // The sign-in form is sandboxed, so its origin is "null".
        if (origin != null
                && !origin.replaceFirst("^https?://", "").equalsIgnoreCase(request.getHeader("Host"))
                && !(path.equals("sign-in") && origin.equals("null"))) {
            throw ProblemException.forbidden(
                    "cross-origin requests are not allowed. If you use a reverse proxy, make it forward the Host header, including the port.");
        }
        // Split "send/camera" into the call "send/" and the name "camera".
        int nameStart = path.indexOf('/') + 1;
        String name = path.substring(nameStart);
        switch (request.getMethod() + " " + (nameStart == 0 ? path : path.substring(0, nameStart))) {
            case "GET page.js" -> ClientScript.write(response);
            case "GET sign-in" -> signInForm.show(request, response, "");
            case "POST sign-in" -> signInForm.submit(request, response);
            case "POST sign-out" -> dependencies.signIn().signOut(page, sessionId(request));
            case "GET socket" ->
                new PageSocket(
                                page,
                                dependencies,
                                pipeline,
                                browserPermits,
                                () -> new PageUpdates(page, pipeline, show, versionSupplier, dependencies.clock()))
                        .accept(request, response);
            case "GET file", "HEAD file" -> relayFile(request, response);
            case "POST send/" -> writeJson(response, authorizeChanges(request).send(sending, name));
            case "GET static/" -> {
                requireUser(request);
                writeJson(response, statics.read(name));
            }
            case "POST static/", "PUT static/" ->
                writeJson(response, authorizeChanges(request).writeStatic(statics, name));
            case "DELETE static/" ->
                writeJson(response, authorizeChanges(request).deleteStatic(statics, name, parameter(request, "id")));
            case "GET history/" -> {
                requireUser(request);
                ShowItem.FieldPath field = new ShowItem.FieldPath(name, parameter(request, "field"));
                writeJson(
                        response,
                        show.history(
                                field,
                                // `by` is the field that identifies a dashboard's tiles or rows, and `thing` is the
                                // name of one tile or row. `span` is the length of the history, in milliseconds.
                                parameter(request, "by"),
                                parameter(request, "thing"),
                                parameter(request, "span")));
            }
            case "GET trend/" -> {
                requireUser(request);
                writeJson(response, show.trends().trend(name, key -> parameter(request, key)));
            }
            case "GET alarms" -> {
                requireUser(request);
                writeJson(response, show.trends().alarms(key -> parameter(request, key)));
            }
            case "GET tags/" -> {
                requireUser(request);
                writeJson(response, show.trends().tags(name, key -> parameter(request, key)));
            }
            case "POST show/" -> writeJson(response, authorizeChanges(request).operateControl(show, name));
            case "POST lookup/" -> {
                String user = requireWriter(request);
                writeJson(
                        response,
                        Map.of("flow", show.lookUp(name, PageMetadata.parse(request.getInputStream()), user)));
            }
            // "seen" acknowledges alarms, "shelve" suppresses an alarm temporarily, and "forget" removes a tile or row.
            case "POST seen" -> writeJson(response, authorizeChanges(request).acknowledge(show));
            case "POST shelve" -> writeJson(response, authorizeChanges(request).shelve(show));
            case "POST forget/" -> writeJson(response, authorizeChanges(request).forget(show, name));
            default ->
                throw ProblemException.notFound(
                        "no such API endpoint. Paths below " + API_PREFIX + " are reserved for AION.");
        }
    }

    private PageChanges authorizeChanges(HttpServletRequest request) {
        return new PageChanges(
                page.name(),
                dependencies.audit(),
                requireWriter(request),
                dependencies.signIn().role(page, sessionId(request)),
                request);
    }

    private String requireUser(HttpServletRequest request) {
        return dependencies
                .signIn()
                .user(page, sessionId(request))
                .orElseThrow(() -> new ProblemException(
                        HttpStatus.UNAUTHORIZED, "you are not signed in to this page. Sign in at /aion/sign-in"));
    }

    /** Authenticates a modifying request, applies the page's rate limit, and returns the user. */
    private String requireWriter(HttpServletRequest request) {
        String user = requireUser(request);
        if (!rateLimiter.tryAcquire()) {
            throw ProblemException.tooManyRequests("too many requests: 'maxRate' of the page " + page.name()
                    + " allows " + page.maxRate() + " sends and writes per second");
        }
        return user;
    }

    /** Reads the session id from the bearer token. A cookie would leak to other pages, because cookies ignore ports. */
    private static String sessionId(HttpServletRequest request) {
        String authorization = Objects.requireNonNullElse(request.getHeader("Authorization"), "");
        return authorization.startsWith(BEARER_PREFIX) ? authorization.substring(BEARER_PREFIX.length()) : "";
    }

    /**
     * Relays a file from the service broker. An image request can't send the session id. The file's link is therefore
     * signed, and the service broker verifies the signature.
     */
    private void relayFile(HttpServletRequest request, HttpServletResponse response)
            throws IOException, InterruptedException {
        Map<String, String> rangeHeaders = Stream.of("Range", "If-Range")
                .filter(name -> request.getHeader(name) != null)
                .collect(Collectors.toMap(name -> name, request::getHeader));
        try (ServiceResponse file = pipeline.calls()
                .fetchFile(request.getMethod(), String.valueOf(request.getQueryString()), rangeHeaders)) {
            response.setStatus(file.status());
            RELAYED_FILE_HEADERS.forEach(name -> file.header(name).ifPresent(value -> response.setHeader(name, value)));
            file.body().transferTo(response.getOutputStream());
        }
    }

    private static String parameter(HttpServletRequest request, String name) {
        return Objects.requireNonNullElse(request.getParameter(name), "");
    }

    private static void writeJson(HttpServletResponse response, Object value) throws IOException {
        response.setContentType("application/json");
        response.getOutputStream()
                .write(JsonText.escapeSurrogates(JsonMapper.shared().writeValueAsString(value))
                        .getBytes(StandardCharsets.UTF_8));
    }
}
