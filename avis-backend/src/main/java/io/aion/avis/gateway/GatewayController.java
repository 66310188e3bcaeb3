package io.aion.avis.gateway;

import io.aion.spring.ApiGuard;
import io.aion.spring.CallerHeaders;
import io.aion.spring.Problem;
import io.aion.spring.ServiceAnswer;
import io.aion.spring.ServiceRequest;
import io.aion.spring.audit.AuditFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Hands each call to the service that answers it, and the answer back as it comes. Spring Cloud
 * Gateway would be a framework for what is one table and one loop.
 */
@RestController
public final class GatewayController {

    private static final Logger LOG = LoggerFactory.getLogger(GatewayController.class);
    private static final int PIECE = 16 << 10;

    /** What services read. Not Host and Origin, which were checked here and are not theirs. */
    private static final List<String> ASKED = List.of(
            "Accept",
            "Authorization",
            "Content-Type",
            "If-Match",
            "If-Range",
            "Range",
            "Last-Event-ID",
            CallerHeaders.USER,
            CallerHeaders.CLIENT);

    /** With those that keep a browser from running what is in a file. */
    private static final List<String> ANSWERED = List.of(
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
    private final RelayedCalls calls;

    public GatewayController(ApiGatewaySettings settings) {
        this.settings = settings;
        calls = new RelayedCalls(settings.calls());
    }

    /** Every call that this service does not answer itself. */
    @RequestMapping("/api/**")
    public void handOn(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String path = request.getRequestURI().substring(request.getContextPath().length());
        String service =
                Routes.service(path).orElseThrow(() -> Problem.notFound("no service of AION has a call " + path));
        ServiceRequest call =
                call(request, Objects.requireNonNull(settings.addresses().get(service)), path);
        calls.enter();
        try (ServiceAnswer answer = answer(call, service, ApiGuard.isReading(request))) {
            AuditFilter.skip(request);
            response.setStatus(answer.status());
            ANSWERED.forEach(name -> answer.header(name).ifPresent(value -> response.setHeader(name, value)));
            copy(answer.body(), response, service);
        } finally {
            calls.leave();
        }
    }

    private ServiceRequest call(HttpServletRequest request, URI address, String path) throws IOException {
        String query = request.getQueryString() == null ? "" : "?" + request.getQueryString();
        // At most aion.api.max-body-bytes, which was checked before. Whole, because services want its length.
        ServiceRequest call = new ServiceRequest(request.getMethod(), address + path + query, settings.answerWithin())
                .connectWithin(settings.connectWithin())
                .silence(settings.silence())
                .body(request.getInputStream().readAllBytes());
        for (String name : ASKED) {
            @Nullable String value = request.getHeader(name);
            if (value != null) {
                call.header(name, value);
            }
        }
        return call.header(CallerHeaders.ADDRESS, CallerHeaders.address(request));
    }

    private ServiceAnswer answer(ServiceRequest call, String service, boolean reads) {
        try {
            return call.send();
        } catch (IllegalArgumentException e) {
            throw Problem.badRequest("this call can't be handed on: " + e.getMessage());
        } catch (SocketTimeoutException e) {
            throw away(
                    service,
                    reads ? "does not answer in time" : "may still carry this out, but does not answer in time",
                    e);
        } catch (IOException e) {
            throw away(service, "does not answer", e);
        }
    }

    private Problem away(String service, String what, IOException e) {
        LOG.debug("{} {}", service, what, e);
        return Problem.unavailable(
                service + " " + what + " at " + settings.addresses().get(service)
                        + "; if it runs, aion.avis-backend.gateway." + service + " must be its address");
    }

    /** Every piece at once: it may be an event that somebody waits for. */
    private static void copy(InputStream in, HttpServletResponse response, String service) throws IOException {
        byte[] piece = new byte[PIECE];
        OutputStream out = response.getOutputStream();
        int length = 0;
        while (length >= 0) {
            try {
                out.write(piece, 0, length);
                out.flush();
            } catch (IOException e) {
                LOG.debug("the caller has gone: {}", e.toString());
                return;
            }
            length = next(in, piece, response.getContentType(), service);
        }
    }

    private static int next(InputStream in, byte[] piece, @Nullable String type, String service) throws IOException {
        try {
            return in.read(piece);
        } catch (IOException e) {
            if (type != null && type.startsWith("text/event-stream")) {
                LOG.debug("{} ended its events: {}", service, e.toString());
                return -1;
            }
            LOG.debug("{} broke off its answer", service, e);
            // Half of an answer must not look like a whole one, so the connection to the caller has to break as well.
            // Without
            // the cause, by which Spring would take the caller for the one who has gone.
            throw new IOException(service + " broke off its answer");
        }
    }

    /** Before the server waits for what is under way. */
    @EventListener
    public void closing(ContextClosedEvent event) {
        calls.close();
    }
}
