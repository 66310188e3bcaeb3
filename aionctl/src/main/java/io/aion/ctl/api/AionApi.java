package io.aion.ctl.api;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import io.aion.ctl.json.JsonWriter;
import io.aion.messaging.connection.UriText;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.net.HttpURLConnection;
import java.net.MalformedURLException;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * HTTP client for AION's API. It never follows redirects, so that the token can't reach another host.
 *
 * <p>It uses {@link HttpURLConnection}, because {@code java.net.http} takes half a second longer to load, and most
 * commands make only one or two requests.
 */
public final class AionApi {

    /** The response size limit. The status of 1,000 instances takes 300 KB, but lists of kanban can be far larger. */
    private static final int MAX_RESPONSE_BYTES = 64 << 20;

    private static final int STREAM_BUFFER_CHARS = 8 << 10;
    private static final int UNAUTHORIZED = 401;

    static {
        // By default, the JDK silently repeats a POST whose response was lost, which would send a kanban twice.
        System.setProperty("sun.net.http.retryPost", "false");
    }

    private final ApiAddresses addresses;
    private final Supplier<String> tokenSupplier;
    private final int timeoutMillis;
    /** Waits for the responses to slow modifying requests. Null if the normal timeout applies to those requests. */
    private final @Nullable SlowRequestWaiter waiter;

    /**
     * Creates a client without connecting.
     *
     * @param addresses the base URLs of AION's services
     * @param tokenSupplier supplies the API token on demand. Modifying requests always need the token. A read may need
     *     it too, for example when aionctl runs on another machine
     * @param timeoutMillis the connect and read timeout
     */
    public AionApi(ApiAddresses addresses, Supplier<String> tokenSupplier, int timeoutMillis) {
        this(addresses, tokenSupplier, timeoutMillis, null);
    }

    private AionApi(
            ApiAddresses addresses,
            Supplier<String> tokenSupplier,
            int timeoutMillis,
            @Nullable SlowRequestWaiter waiter) {
        this.waiter = waiter;
        this.addresses = addresses;
        this.tokenSupplier = tokenSupplier;
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * Returns a client for a worker device. The master, at this client's address, proxies the requests. The returned
     * client can't stream responses.
     */
    public AionApi forDevice(String device) {
        // Encode "*" too, because the master would read it as "all workers".
        String proxyUrl =
                addresses.brokerUrl() + "/api/workers/" + urlEncode(device).replace("*", "%2A");
        return new AionApi(new ApiAddresses(proxyUrl, proxyUrl, proxyUrl), tokenSupplier, timeoutMillis, waiter);
    }

    /**
     * Returns a client whose modifying requests may exceed the timeout, as long as AION is alive.
     *
     * @param notePrinter receives a note for the user when a request exceeds the timeout
     */
    public AionApi withLongWait(Consumer<String> notePrinter) {
        return new AionApi(
                addresses,
                tokenSupplier,
                timeoutMillis,
                new SlowRequestWaiter(notePrinter, "AION is still processing the request."));
    }

    /** Returns a client that shows this note during a slow request. Affects only a {@link #withLongWait} client. */
    public AionApi withWaitNote(String note) {
        return waiter == null
                ? this
                : new AionApi(
                        addresses, tokenSupplier, timeoutMillis, new SlowRequestWaiter(waiter.notePrinter(), note));
    }

    /** Sends a GET request, and returns the JSON response. */
    public Json get(String path) {
        return parseJson(getResponse(path));
    }

    /** Like {@link #get}, but returns {@link Json#NULL} on any failure. For optional data. */
    public Json getOrNull(String path) {
        try {
            return get(path);
        } catch (CommandFailedException e) {
            return Json.NULL;
        }
    }

    /** Sends a GET request, and returns the response even if it has an error status. */
    public ApiResponse getResponse(String path) {
        return getResponse(path, false);
    }

    /** Returns the base URL of the service broker and the web page. */
    public String baseUrl() {
        return addresses.brokerUrl();
    }

    /**
     * Sends a GET request, and returns the body. With {@code withToken}, the body includes the parts that require
     * authorization.
     */
    public String getText(String path, boolean withToken) {
        return requireSuccess(getResponse(path, withToken)).body();
    }

    /** Sends a modifying request, and returns the JSON response. */
    public Json send(String method, String path, String contentType, String body) {
        return parseJson(exchange(method, path, contentType, body));
    }

    /** Sends a modifying request with a JSON body, and returns the JSON response. */
    public Json send(String method, String path, Json body) {
        return send(method, path, "application/json", JsonWriter.compact(body));
    }

    /** Sends a modifying request without a body, and returns the JSON response. */
    public Json send(String method, String path) {
        return send(method, path, "", "");
    }

    /**
     * Streams a text response in chunks until the server closes it. A chunk may end within a line.
     *
     * @param follow whether the response may be endless. If so, there is no read timeout, and a broken connection
     *     counts as a normal end
     */
    public void stream(String path, boolean follow, Consumer<String> onChunk) {
        try {
            InputStream in = openBody(path, follow ? 0 : timeoutMillis);
            try (Reader reader = new InputStreamReader(in, StandardCharsets.UTF_8)) {
                char[] buffer = new char[STREAM_BUFFER_CHARS];
                for (int read = reader.read(buffer); read >= 0; read = reader.read(buffer)) {
                    onChunk.accept(new String(buffer, 0, read));
                }
            } catch (IOException e) {
                if (!follow) {
                    throw e;
                }
            }
        } catch (IOException e) {
            throw unreachable(addresses.urlFor(path), e);
        }
    }

    /** Downloads a response into a file, replacing any existing file. */
    public void download(String path, Path file) {
        try (InputStream in = openBody(path, timeoutMillis)) {
            Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
        } catch (FileSystemException e) {
            throw CommandFailedException.usage("'" + file + "' can't be written: " + e);
        } catch (IOException e) {
            throw unreachable(addresses.urlFor(path), e);
        }
    }

    /** Percent-encodes a path segment or query value. */
    public static String urlEncode(String text) {
        return UriText.encode(text);
    }

    /** Parses a response as JSON. Throws {@link CommandFailedException} if it has an error status. */
    public Json parseJson(ApiResponse response) {
        String body = requireSuccess(response).body();
        if (body.isBlank()) {
            return Json.NULL;
        }
        try {
            return JsonReader.read(body);
        } catch (IllegalArgumentException e) {
            throw CommandFailedException.failed("AION's response is not JSON: " + e.getMessage());
        }
    }

    /**
     * Sends a modifying request, and returns the response even if it has an error status, so that the caller can show
     * details such as the errors in a file.
     */
    public ApiResponse exchange(String method, String path, String contentType, String body) {
        HttpURLConnection connection = open(method, addresses.urlFor(path), path);
        authorize(connection);
        // AION records who changed services.yml. Under sudo, report the real user instead of root.
        String user = System.getenv().getOrDefault("SUDO_USER", System.getProperty("user.name", ""));
        connection.setRequestProperty("Aion-User", urlEncode(user));
        connection.setRequestProperty("Aion-Client", "aionctl");
        connection.setDoOutput(true);
        if (!contentType.isEmpty()) {
            connection.setRequestProperty("Content-Type", contentType);
        }
        if (waiter != null) {
            connection.setReadTimeout((int) SlowRequestWaiter.MAX_WAIT.toMillis());
        }
        try {
            connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw unreachable(addresses.urlFor(path), e);
        }
        return waiter == null
                ? awaitResponse(path, connection)
                : waiter.await(() -> awaitResponse(path, connection), timeoutMillis, () -> isAlive(path));
    }

    private ApiResponse getResponse(String path, boolean withToken) {
        try {
            return readResponse(openGet(path, withToken, timeoutMillis));
        } catch (IOException e) {
            throw unreachable(addresses.urlFor(path), e);
        }
    }

    private ApiResponse awaitResponse(String path, HttpURLConnection connection) {
        try {
            return readResponse(connection);
        } catch (SocketTimeoutException e) {
            throw new CommandFailedException(
                    ExitCode.UNREACHABLE,
                    "no answer from " + addresses.urlFor(path) + " before the timeout (--timeout). "
                            + SlowRequestWaiter.OUTCOME_UNKNOWN_HINT);
        } catch (IOException e) {
            throw unreachable(addresses.urlFor(path), e);
        }
    }

    /**
     * Returns whether the liveness probe responds with any status. Waits three times the normal timeout, because AION
     * is busy with the slow request.
     */
    private boolean isAlive(String path) {
        HttpURLConnection probe = open("GET", addresses.urlFor(path), "/actuator/health/liveness");
        probe.setReadTimeout(Math.clamp(3L * timeoutMillis, 1, Integer.MAX_VALUE));
        try {
            return probe.getResponseCode() > 0;
        } catch (IOException e) {
            return false;
        } finally {
            probe.disconnect();
        }
    }

    private InputStream openBody(String path, int readTimeoutMillis) throws IOException {
        HttpURLConnection connection = openGet(path, false, readTimeoutMillis);
        if (connection.getResponseCode() >= 300) {
            requireSuccess(readResponse(connection));
        }
        return connection.getInputStream();
    }

    /** Sends a GET request, and repeats it with the token if the status is 401. */
    private HttpURLConnection openGet(String path, boolean withToken, int readTimeoutMillis) throws IOException {
        HttpURLConnection connection = open("GET", addresses.urlFor(path), path);
        connection.setReadTimeout(readTimeoutMillis);
        if (withToken) {
            authorize(connection);
        }
        if (connection.getResponseCode() != UNAUTHORIZED || withToken) {
            return connection;
        }
        connection.disconnect();
        return openGet(path, true, readTimeoutMillis);
    }

    private void authorize(HttpURLConnection connection) {
        connection.setRequestProperty("Authorization", "Bearer " + tokenSupplier.get());
    }

    private HttpURLConnection open(String method, String address, String path) {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) new URI(address + path).toURL().openConnection(Proxy.NO_PROXY);
            connection.setRequestMethod(method);
            connection.setInstanceFollowRedirects(false);
            connection.setConnectTimeout(timeoutMillis);
            connection.setReadTimeout(timeoutMillis);
            connection.setUseCaches(false);
            connection.setRequestProperty(
                    "Accept", "application/json, application/problem+json, text/plain, */*;q=0.1");
            return connection;
        } catch (URISyntaxException | MalformedURLException | IllegalArgumentException | ClassCastException e) {
            throw CommandFailedException.usage(
                    "'" + address + "' is not a valid address. Use a URL such as http://127.0.0.1:11080");
        } catch (IOException e) {
            throw unreachable(address, e);
        }
    }

    private static ApiResponse readResponse(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        InputStream stream = status >= 400 ? connection.getErrorStream() : connection.getInputStream();
        if (stream == null) {
            return new ApiResponse(status, "");
        }
        try (stream) {
            byte[] bytes = stream.readNBytes(MAX_RESPONSE_BYTES + 1);
            if (bytes.length > MAX_RESPONSE_BYTES) {
                throw CommandFailedException.failed(
                        "AION's response is larger than " + MAX_RESPONSE_BYTES + " bytes; narrow the request");
            }
            return new ApiResponse(status, new String(bytes, StandardCharsets.UTF_8));
        }
    }

    private static ApiResponse requireSuccess(ApiResponse response) {
        if (response.status() < 300) {
            return response;
        }
        String detail = response.errorMessage();
        throw switch (response.status()) {
            case 401, 403 -> CommandFailedException.denied(detail);
            case 404, 405, 409, 410, 411, 413, 421, 422, 400 -> CommandFailedException.refused(detail);
            case 502, 503, 504 -> new CommandFailedException(ExitCode.UNREACHABLE, detail);
            default -> CommandFailedException.failed("AION answered " + response.status() + ": " + detail);
        };
    }

    private CommandFailedException unreachable(String address, IOException e) {
        String reason = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        return new CommandFailedException(
                ExitCode.UNREACHABLE,
                "no answer from " + address + ": " + reason
                        + "; is AION running there? To use another address, set --url or AION_URL");
    }
}
