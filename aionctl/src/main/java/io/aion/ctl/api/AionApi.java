package io.aion.ctl.api;

import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import io.aion.ctl.json.JsonWriter;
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
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One AION over HTTP. On {@link HttpURLConnection}: {@code java.net.http} takes half a second longer to load, and a command
 * makes one or two calls. A redirect is not followed, so that the token goes nowhere else.
 */
public final class AionApi {

    /** A board of 1,000 instances has 300 KB; the rest of the limit is for lists of kanban with large metadata. */
    private static final int MAX_ANSWER = 64 << 20;

    private static final int PIECE = 8 << 10;
    private static final int UNAUTHORIZED = 401;

    static {
        // By default a POST whose answer is lost is silently sent again: a kanban would begin two flows.
        System.setProperty("sun.net.http.retryPost", "false");
    }

    private final ApiAddresses addresses;
    private final Supplier<String> token;
    private final int timeoutMillis;
    private final @Nullable SlowChanges slow;

    /**
     * Talks to nobody yet.
     *
     * @param addresses where the services are
     * @param token read only when a call changes something, or AION asks for it: from other machines, reading may need it too
     * @param timeoutMillis for connecting and for each piece of an answer
     */
    public AionApi(ApiAddresses addresses, Supplier<String> token, int timeoutMillis) {
        this(addresses, token, timeoutMillis, null);
    }

    private AionApi(ApiAddresses addresses, Supplier<String> token, int timeoutMillis, @Nullable SlowChanges slow) {
        this.slow = slow;
        this.addresses = addresses;
        this.token = token;
        this.timeoutMillis = timeoutMillis;
    }

    /** One of the devices of this master, reached through it. Nothing can be streamed from there. */
    public AionApi on(String device) {
        String there = addresses.broker() + "/api/workers/" + escaped(device).replace("*", "%2A");
        return new AionApi(new ApiAddresses(there, there, there), token, timeoutMillis, slow);
    }

    /**
     * The same AION, but a call that changes something may outlast the time limit while AION is alive.
     *
     * @param say is told when that happens
     */
    public AionApi patient(Consumer<String> say) {
        return new AionApi(addresses, token, timeoutMillis, new SlowChanges(say, "AION is still working on it."));
    }

    /** If this one is {@link #patient}: with other words for what a slow call waits for. */
    public AionApi waitingFor(String note) {
        return slow == null ? this : new AionApi(addresses, token, timeoutMillis, new SlowChanges(slow.say(), note));
    }

    /** Reads. */
    public Json get(String path) {
        return json(ask(path));
    }

    /** Reads what a command can do without; {@link Json#NULL} after any failure. */
    public Json getOrNull(String path) {
        try {
            return get(path);
        } catch (Failure e) {
            return Json.NULL;
        }
    }

    /** Reads; a refusal is not a failure here. */
    public HttpAnswer ask(String path) {
        return ask(path, false);
    }

    /** Where the service broker and the web page answer. */
    public String url() {
        return addresses.broker();
    }

    /** Reads a text, with what only the holder of the token may see if asked for. */
    public String text(String path, boolean withToken) {
        return accepted(ask(path, withToken)).body();
    }

    /** Sends something and reads the answer. */
    public Json send(String method, String path, String contentType, String body) {
        return json(exchange(method, path, contentType, body));
    }

    /** The same with JSON. */
    public Json send(String method, String path, Json body) {
        return send(method, path, "application/json", JsonWriter.line(body));
    }

    /** The same without a body. */
    public Json send(String method, String path) {
        return send(method, path, "", "");
    }

    /**
     * Reads a text as it comes, until the other end closes; a line may come in pieces.
     *
     * @param forEver waits for more as long as it takes; that the connection breaks is then an end like any other
     */
    public void stream(String path, boolean forEver, Consumer<String> piece) {
        try {
            InputStream in = content(path, forEver ? 0 : timeoutMillis);
            try (Reader reader = new InputStreamReader(in, StandardCharsets.UTF_8)) {
                char[] buffer = new char[PIECE];
                for (int read = reader.read(buffer); read >= 0; read = reader.read(buffer)) {
                    piece.accept(new String(buffer, 0, read));
                }
            } catch (IOException e) {
                if (!forEver) {
                    throw e;
                }
            }
        } catch (IOException e) {
            throw unreachable(addresses.of(path), e);
        }
    }

    /** Reads an answer into a new file. */
    public void download(String path, Path file) {
        try (InputStream in = content(path, timeoutMillis)) {
            Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
        } catch (FileSystemException e) {
            throw new Failure(ExitCode.USAGE, "'" + file + "' can't be written: " + e);
        } catch (IOException e) {
            throw unreachable(addresses.of(path), e);
        }
    }

    /** A segment of a path, with everything escaped that is not plain. */
    public static String escaped(String segment) {
        return URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** The answer's JSON, where the call was accepted. */
    public Json json(HttpAnswer answer) {
        String body = accepted(answer).body();
        if (body.isBlank()) {
            return Json.NULL;
        }
        try {
            return JsonReader.read(body);
        } catch (IllegalArgumentException e) {
            throw new Failure(ExitCode.FAILED, "AION's answer is not JSON: " + e.getMessage());
        }
    }

    /** Sends something; an answer that a person has to read, such as faults of a file, is not a failure here. */
    public HttpAnswer exchange(String method, String path, String contentType, String body) {
        HttpURLConnection connection = open(method, addresses.of(path), path);
        authorize(connection);
        // AION records who changed services.yml. Below sudo, that is the person and not root.
        String user = System.getenv().getOrDefault("SUDO_USER", System.getProperty("user.name", ""));
        connection.setRequestProperty("Aion-User", escaped(user));
        connection.setRequestProperty("Aion-Client", "aionctl");
        connection.setDoOutput(true);
        if (!contentType.isEmpty()) {
            connection.setRequestProperty("Content-Type", contentType);
        }
        if (slow != null) {
            connection.setReadTimeout((int) SlowChanges.LONGEST.toMillis());
        }
        try {
            connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw unreachable(addresses.of(path), e);
        }
        return slow == null
                ? answerToChange(path, connection)
                : slow.await(() -> answerToChange(path, connection), timeoutMillis, () -> isAlive(path));
    }

    private HttpAnswer ask(String path, boolean withToken) {
        try {
            return answer(reading(path, withToken, timeoutMillis));
        } catch (IOException e) {
            throw unreachable(addresses.of(path), e);
        }
    }

    private HttpAnswer answerToChange(String path, HttpURLConnection connection) {
        try {
            return answer(connection);
        } catch (SocketTimeoutException e) {
            throw new Failure(
                    ExitCode.UNREACHABLE,
                    "no answer from " + addresses.of(path) + " in time (--timeout). " + SlowChanges.MAY_STILL_HAPPEN);
        } catch (IOException e) {
            throw unreachable(addresses.of(path), e);
        }
    }

    /** Any answer counts. The machine is busy, so it gets three times the usual time. */
    private boolean isAlive(String path) {
        HttpURLConnection probe = open("GET", addresses.of(path), "/actuator/health/liveness");
        probe.setReadTimeout(Math.clamp(3L * timeoutMillis, 1, Integer.MAX_VALUE));
        try {
            return probe.getResponseCode() > 0;
        } catch (IOException e) {
            return false;
        } finally {
            probe.disconnect();
        }
    }

    private InputStream content(String path, int patience) throws IOException {
        HttpURLConnection connection = reading(path, false, patience);
        if (connection.getResponseCode() >= 300) {
            accepted(answer(connection));
        }
        return connection.getInputStream();
    }

    /** An answered call. The token is shown where it is wanted, or AION asks for it. */
    private HttpURLConnection reading(String path, boolean withToken, int patience) throws IOException {
        HttpURLConnection connection = open("GET", addresses.of(path), path);
        connection.setReadTimeout(patience);
        if (withToken) {
            authorize(connection);
        }
        if (connection.getResponseCode() != UNAUTHORIZED || withToken) {
            return connection;
        }
        connection.disconnect();
        return reading(path, true, patience);
    }

    private void authorize(HttpURLConnection connection) {
        connection.setRequestProperty("Authorization", "Bearer " + token.get());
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
            throw new Failure(ExitCode.USAGE, "'" + address + "' is not an address such as http://127.0.0.1:11080");
        } catch (IOException e) {
            throw unreachable(address, e);
        }
    }

    private static HttpAnswer answer(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        InputStream stream = status >= 400 ? connection.getErrorStream() : connection.getInputStream();
        if (stream == null) {
            return new HttpAnswer(status, "");
        }
        try (stream) {
            byte[] bytes = stream.readNBytes(MAX_ANSWER + 1);
            if (bytes.length > MAX_ANSWER) {
                throw new Failure(
                        ExitCode.FAILED, "AION's answer has more than " + MAX_ANSWER + " bytes; narrow the request");
            }
            return new HttpAnswer(status, new String(bytes, StandardCharsets.UTF_8));
        }
    }

    private static HttpAnswer accepted(HttpAnswer answer) {
        if (answer.status() < 300) {
            return answer;
        }
        String detail = answer.problem();
        throw switch (answer.status()) {
            case 401, 403 -> Failure.denied(detail);
            case 404, 405, 409, 410, 411, 413, 421, 422, 400 -> new Failure(ExitCode.REFUSED, detail);
            case 502, 503, 504 -> new Failure(ExitCode.UNREACHABLE, detail);
            default -> new Failure(ExitCode.FAILED, "AION answered " + answer.status() + ": " + detail);
        };
    }

    private Failure unreachable(String address, IOException e) {
        String reason = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        return new Failure(
                ExitCode.UNREACHABLE,
                "no answer from " + address + ": " + reason + "; is AION running there? (--url, AION_URL)");
    }
}
