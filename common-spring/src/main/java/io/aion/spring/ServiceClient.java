package io.aion.spring;

import io.aion.messaging.BrokerTls;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.http.converter.ByteArrayHttpMessageConverter;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.json.JsonMapper;

/**
 * Makes the HTTP calls to AION's services and to RabbitMQ's management API, with {@link RestClient}. Each call has a
 * deadline. It uses no proxy and follows no redirect, so the token cannot leak. The JDK may resend a GET or HEAD request
 * by itself, but no call that changes something.
 *
 * <p>A client holds no connection and no thread, so it is cheap to create. Configure it before its first call. To abort
 * a call, interrupt the thread that waits for it.
 */
public final class ServiceClient {

    /** Only bytes are converted, because {@link RestClient} would log other bodies, and some hold passwords. */
    private final RestClient restClient = RestClient.builder()
            .requestFactory(new RequestFactory())
            .configureMessageConverters(all -> all.addCustomConverter(new ByteArrayHttpMessageConverter()))
            .build();

    private final Duration timeout;
    private Duration connectTimeout;
    private @Nullable Duration idleTimeout;
    private @Nullable SSLSocketFactory sslSocketFactory;
    private @Nullable Proxy proxy = Proxy.NO_PROXY;

    /** Creates a client whose calls must end within the timeout, from connecting to the last byte of the response. */
    public ServiceClient(Duration timeout) {
        this.timeout = timeout;
        connectTimeout = timeout;
    }

    /**
     * Creates a client for RabbitMQ's management API. Unlike the others, it follows the JVM's proxy settings.
     *
     * @param url the API's address, whose parameter {@code cacertfile} applies
     * @throws IOException if that file can't be read
     */
    public static ServiceClient forRabbitMq(URI url, Duration timeout) throws IOException {
        ServiceClient client = new ServiceClient(timeout);
        client.proxy = null;
        return "https".equals(url.getScheme())
                ? client.tls(BrokerTls.createSslContext(url).getSocketFactory())
                : client;
    }

    /** Shortens the time for connecting. */
    public ServiceClient connectTimeout(Duration limit) {
        connectTimeout = limit;
        return this;
    }

    /**
     * Streams the responses instead of buffering them. The deadline then ends with a response's headers, and the caller
     * must close each response.
     *
     * @param limit the longest wait for further data
     */
    public ServiceClient streaming(Duration limit) {
        idleTimeout = limit;
        return this;
    }

    /** Sets the socket factory, for an HTTPS server whose certificate authority the JDK does not know. */
    public ServiceClient tls(SSLSocketFactory socketFactory) {
        sslSocketFactory = socketFactory;
        return this;
    }

    /** Sends a GET request; see {@link #send}. */
    public ServiceResponse get(String url) throws IOException {
        return send("GET", url, Map.of(), new byte[0]);
    }

    /** Posts a value as JSON; see {@link #send}. */
    public ServiceResponse post(String url, Map<String, String> headers, Object value) throws IOException {
        Map<String, String> all = new HashMap<>(headers);
        all.put("Content-Type", "application/json");
        return send("POST", url, all, JsonMapper.shared().writeValueAsBytes(value));
    }

    /**
     * Sends a request, and returns the response, whatever its status.
     *
     * @param url the encoded URL, with path and query
     * @param body the content, which only POST, PUT and DELETE send
     * @throws SocketTimeoutException if the server does not respond in time
     * @throws IOException if the server is unreachable, or the thread is interrupted. The interrupt flag stays set
     * @throws IllegalArgumentException if the method, the URL or a header is invalid
     */
    public ServiceResponse send(String method, String url, Map<String, String> headers, byte[] body)
            throws IOException {
        RestClient.RequestBodySpec request = restClient
                .method(HttpMethod.valueOf(method))
                .uri(URI.create(
                        URI.create(url).toASCIIString())) // The connection itself would not encode other characters.
                .headers(all -> all.setAll(headers))
                .contentLength(body.length)
                .body(out -> out.write(body));
        // Spring's response stays open, because its close() would read an event stream forever.
        return withDeadline(new FutureTask<>(() -> request.exchangeForRequiredValue(
                (_, response) -> ServiceResponse.of(response, idleTimeout != null), false)));
    }

    /**
     * Runs a request on a virtual thread, because interrupting that closes its socket. A socket's own timeout applies to
     * each read, and not to writes.
     */
    private ServiceResponse withDeadline(FutureTask<ServiceResponse> request) throws IOException {
        Thread.startVirtualThread(request);
        try {
            return request.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new SocketTimeoutException("no answer within " + timeout.toSeconds() + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SocketException("the request was interrupted");
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case ResourceAccessException wrapper when wrapper.getCause() instanceof IOException io -> throw io;
                case RuntimeException cause -> throw cause;
                case Error cause -> throw cause;
                case null, default -> throw new IOException(e);
            }
        } finally {
            request.cancel(true);
        }
    }

    /** Uses {@link HttpURLConnection}, because the JDK's {@code HttpClient} keeps a thread and buffers while idle. */
    private final class RequestFactory extends SimpleClientHttpRequestFactory {

        @Override
        protected HttpURLConnection openConnection(URL url, @Nullable Proxy unset) throws IOException {
            return super.openConnection(url, proxy);
        }

        @Override
        protected void prepareConnection(HttpURLConnection connection, String method) throws IOException {
            try {
                super.prepareConnection(connection, method);
            } catch (ProtocolException e) {
                throw new IllegalArgumentException("AION's internal calls do not support the HTTP method " + method, e);
            }
            connection.setInstanceFollowRedirects(false);
            // A timeout of 0 means none. Without streaming, the deadline limits the reads.
            connection.setConnectTimeout(Math.clamp(connectTimeout.toMillis(), 1, Integer.MAX_VALUE));
            if (idleTimeout != null) {
                connection.setReadTimeout(Math.clamp(idleTimeout.toMillis(), 1, Integer.MAX_VALUE));
            }
            if (sslSocketFactory != null && connection instanceof HttpsURLConnection https) {
                https.setSSLSocketFactory(sslSocketFactory);
            }
        }
    }
}
