package io.aion.send.api;

import io.aion.fleet.workers.DeviceApi;
import io.aion.fleet.workers.DeviceCalls;
import io.aion.fleet.workers.DeviceCalls.DeviceAnswer;
import io.aion.fleet.workers.FlowAcrossDevices;
import io.aion.fleet.workers.LinkAnswer;
import io.aion.fleet.workers.LinkCall;
import io.aion.messaging.connection.UriText;
import io.aion.spring.ApiGuard;
import io.aion.spring.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/** Forwards HTTP requests from a master to its workers, over the connections that the workers hold open. */
@RestController
public record WorkerCallController(DeviceCalls deviceCalls, ApiGuard guard) {

    private static final String WORKER_API_PATH = "/api/workers/{name}/api/**";
    private static final String ALL_DEVICES_PREFIX = "/api/workers/*/";

    /**
     * Forwards a GET from a master to a worker, and returns the response. With the name {@code *}, the request goes to
     * all devices, and the result is a list of their responses.
     */
    @GetMapping(WORKER_API_PATH)
    void get(@PathVariable("name") String name, HttpServletRequest request, HttpServletResponse response)
            throws IOException, InterruptedException {
        if (request.getRequestURI().startsWith(request.getContextPath() + ALL_DEVICES_PREFIX)) {
            List<DeviceAnswer> answers = deviceCalls.callAll(forwardedPath(request));
            response.setContentType("application/json");
            JsonMapper.shared().writeValue(response.getOutputStream(), answers);
        } else {
            forward(name, request, response);
        }
    }

    /** Forwards a POST from a master to a worker, and returns the response. */
    @PostMapping(WORKER_API_PATH)
    void post(@PathVariable("name") String name, HttpServletRequest request, HttpServletResponse response)
            throws IOException, InterruptedException {
        forward(name, request, response);
    }

    /** Forwards a PUT from a master to a worker, and returns the response. */
    @PutMapping(WORKER_API_PATH)
    void put(@PathVariable("name") String name, HttpServletRequest request, HttpServletResponse response)
            throws IOException, InterruptedException {
        forward(name, request, response);
    }

    /** Forwards a DELETE from a master to a worker, and returns the response. */
    @DeleteMapping(WORKER_API_PATH)
    void delete(@PathVariable("name") String name, HttpServletRequest request, HttpServletResponse response)
            throws IOException, InterruptedException {
        forward(name, request, response);
    }

    /** Traces a flow across the master and all workers. */
    @GetMapping("/api/workers/trace/{flow}")
    FlowAcrossDevices trace(@PathVariable("flow") String flow) throws InterruptedException, ExecutionException {
        String encodedFlow = UriText.encode(flow);
        // Fetch the flow's dead letters in parallel with its trace.
        FutureTask<List<DeviceAnswer>> deadLetters =
                new FutureTask<>(() -> deviceCalls.callAll("/api/dead?queue=dead,unrouted&flow=" + encodedFlow));
        Thread.ofVirtual().name("parked-of-flow").start(deadLetters);
        List<DeviceAnswer> traces = deviceCalls.callAll("/api/trace/" + encodedFlow);
        if (traces.isEmpty()) {
            throw ProblemException.notFound(
                    "this device has no workers; use GET /api/trace/FLOW to trace a flow (a chain of related kanban) on this device");
        }
        FlowAcrossDevices merged = FlowAcrossDevices.of(flow, traces, deadLetters.get());
        // The flow is unknown only if no device has it and every device has responded.
        if (merged.hops().isEmpty() && merged.missing().isEmpty()) {
            throw ProblemException.notFound(traces.getFirst().problem());
        }
        return merged;
    }

    private void forward(String device, HttpServletRequest request, HttpServletResponse response)
            throws IOException, InterruptedException {
        Map<String, String> headers = new HashMap<>();
        for (String name : DeviceApi.REQUEST_HEADERS) {
            if (request.getHeader(name) instanceof String value) {
                headers.put(name, value);
            }
        }
        byte[] body = ApiGuard.isReadOnly(request)
                ? new byte[0]
                : request.getInputStream().readAllBytes();
        LinkAnswer answer = deviceCalls.callOne(
                device,
                new LinkCall(
                        request.getMethod(),
                        forwardedPath(request),
                        headers,
                        body,
                        guard.hasToken(request),
                        LinkCall.MAX_BODY_BYTES));
        response.setStatus(answer.status());
        for (String name : DeviceApi.RESPONSE_HEADERS) {
            if (answer.headers().get(name) instanceof String value) {
                response.setHeader(name, value);
            }
        }
        // Whatever a worker sends, a browser must not run it as a part of the master's page.
        response.setHeader("Content-Security-Policy", "sandbox");
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.getOutputStream().write(answer.body());
    }

    /**
     * Returns the undecoded path and query after {@code /api/workers/NAME}. Rejects a path that would make the worker
     * forward the request again.
     */
    private static String forwardedPath(HttpServletRequest request) {
        String path = request.getRequestURI()
                .substring(request.getContextPath().length())
                .replaceFirst("^(/[^/]*){3}", "");
        if (URLDecoder.decode(path, StandardCharsets.UTF_8).matches("(?s)/+api/+workers/.+")) {
            throw ProblemException.badRequest(
                    "a request to a worker cannot be forwarded to another worker; use /api/workers/ only once in the path");
        }
        return request.getQueryString() == null ? path : path + "?" + request.getQueryString();
    }
}
