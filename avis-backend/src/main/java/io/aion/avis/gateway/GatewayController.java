package io.aion.avis.gateway;

import io.aion.spring.ApiGuard;
import io.aion.spring.CallerHeaders;
import io.aion.spring.ProblemException;
import io.aion.spring.ServiceClient;
import io.aion.spring.ServiceResponse;
import io.aion.spring.audit.AuditFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * A reverse proxy that forwards each API request to the responsible service, and streams the response back. It needs
 * only a routing table and a copy loop, so it does not use Spring Cloud Gateway.
 */
@RestController
public final class GatewayController {

    private static final Logger LOG = LoggerFactory.getLogger(GatewayController.class);
    private static final int BUFFER_BYTES = 16 << 10;

    /**
     * The request headers to forward. Host and Origin are omitted: avis-backend has already checked them, and they do
     * not apply to the target service.
     */
    private static final List<String> REQUEST_HEADERS = List.of(
            "Accept",
            "Authorization",
            "Content-Type",
            "If-Match",
            "If-Range",
            "Range",
            "Last-Event-ID",
            CallerHeaders.USER,
            CallerHeaders.CLIENT);

    /** The response headers to forward, including those that keep a browser from executing a downloaded file. */
    private static final List<String> RESPONSE_HEADERS = List.of(
            "Content-Type",
            "Content-Length",
            "Content-Range",
            "Accept-Ranges",
            "Content-Disposition",
            "Content-Security-Policy",
            "X-Content-Type-Options",
            "Cache-Control",
            "ETag",
            "Retry-After",
            "Allow");

    private final ApiGatewaySettings settings;
    private final ActiveRequests activeRequests;

    public GatewayController(ApiGatewaySettings settings) {
        this.settings = settings;
        activeRequests = new ActiveRequests(settings.maxConcurrentRequests());
    }

    /** Forwards every API request that avis-backend does not handle itself. */
    @RequestMapping("/api/**")
    public void handOn(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String path = request.getRequestURI().substring(request.getContextPath().length());
        String service = GatewayRoutes.serviceFor(path)
                .orElseThrow(() -> ProblemException.notFound("no service of AION has a call " + path));
        // Buffer the body, because the services require its length. It is already limited to aion.api.max-body-bytes.
        byte[] body = request.getInputStream().readAllBytes();
        activeRequests.register();
        try (ServiceResponse upstreamResponse = send(request, service, path, body)) {
            // The target service writes the audit entry.
            AuditFilter.skip(request);
            response.setStatus(upstreamResponse.status());
            RESPONSE_HEADERS.forEach(
                    name -> upstreamResponse.header(name).ifPresent(value -> response.setHeader(name, value)));
            copyBody(upstreamResponse.body(), response, service);
        } finally {
            activeRequests.unregister();
        }
    }

    private ServiceResponse send(HttpServletRequest request, String service, String path, byte[] body) {
        String query = request.getQueryString() == null ? "" : "?" + request.getQueryString();
        Map<String, String> headers = new HashMap<>(Map.of(CallerHeaders.ADDRESS, CallerHeaders.address(request)));
        REQUEST_HEADERS.forEach(name -> headers.computeIfAbsent(name, request::getHeader));
        try {
            return new ServiceClient(settings.responseTimeout())
                    .connectTimeout(settings.connectTimeout())
                    .streaming(settings.idleTimeout())
                    .send(request.getMethod(), settings.addresses().get(service) + path + query, headers, body);
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest("could not forward this call: " + e.getMessage());
        } catch (SocketTimeoutException e) {
            throw unavailable(
                    service,
                    ApiGuard.isReadOnly(request)
                            ? "does not answer in time"
                            : "may still complete the request, but does not answer in time",
                    e);
        } catch (IOException e) {
            throw unavailable(service, "does not answer", e);
        }
    }

    private ProblemException unavailable(String service, String problem, IOException e) {
        LOG.debug("{} {}", service, problem, e);
        return ProblemException.unavailable(
                service + " " + problem + " at " + settings.addresses().get(service)
                        + "; if it runs, aion.avis-backend.gateway." + service + " must be its address");
    }

    /** Copies the response, and flushes each chunk so that server-sent events are not delayed. */
    private static void copyBody(InputStream in, HttpServletResponse response, String service) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        OutputStream out = response.getOutputStream();
        // The first pass writes no bytes, but flushes the headers.
        int length = 0;
        while (length >= 0) {
            try {
                out.write(buffer, 0, length);
                out.flush();
            } catch (IOException e) {
                LOG.debug("the caller disconnected: {}", e.toString());
                return;
            }
            length = readChunk(in, buffer, response.getContentType(), service);
        }
    }

    private static int readChunk(InputStream in, byte[] buffer, @Nullable String contentType, String service)
            throws IOException {
        try {
            return in.read(buffer);
        } catch (IOException e) {
            if (contentType != null && contentType.startsWith("text/event-stream")) {
                LOG.debug("{} ended its events: {}", service, e.toString());
                return -1;
            }
            LOG.debug("{} aborted its response", service, e);
            // Abort the client's connection too, so that a truncated response does not look complete. Omit the cause,
            // which Spring would mistake for a client disconnect.
            throw new IOException(service + " aborted its response");
        }
    }

    /** Interrupts the open requests before the graceful shutdown starts to wait for them. */
    @EventListener
    public void onContextClosed(ContextClosedEvent event) {
        activeRequests.close();
    }
}
