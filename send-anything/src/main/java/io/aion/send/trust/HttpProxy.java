package io.aion.send.trust;

import io.aion.fleet.help.HeartbeatProxy;
import io.aion.fleet.workers.ConnectionFaults;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.springframework.util.StringUtils;

/**
 * A client for an HTTP proxy, which opens tunnels with CONNECT (RFC 9110) and sends GET requests. The JDK's HTTP client
 * is not used, because by default it sends no password with CONNECT.
 */
public final class HttpProxy implements HeartbeatProxy {

    private static final int MAX_HEADER_BYTES = 16 << 10;
    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/\\S+ (\\d{3})");
    private static final Pattern PROXY_URL = Pattern.compile("http://(?:(.+)@)?([^@/\\s]+):(\\d{1,5})/?");

    private final String host;
    private final int port;
    /** The complete Proxy-Authorization header line, or an empty string if the URL has no credentials. */
    private final String authorizationHeader;

    /**
     * Parses the proxy's URL.
     *
     * @throws IllegalArgumentException unless it is {@code http://[USER:PASSWORD@]HOST:PORT}. The message omits the
     *     password
     */
    public HttpProxy(String url) {
        Matcher parts = PROXY_URL.matcher(url);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "aion.send-anything.proxy must be http://HOST:PORT or http://USER:PASSWORD@HOST:PORT");
        }
        host = parts.group(2);
        port = Integer.parseInt(parts.group(3));
        authorizationHeader = parts.group(1) == null
                ? ""
                : "Proxy-Authorization: Basic "
                        + Base64.getEncoder()
                                .encodeToString(StringUtils.uriDecode(parts.group(1), StandardCharsets.UTF_8)
                                        .getBytes(StandardCharsets.UTF_8))
                        + "\r\n";
    }

    /** Opens a tunnel. The proxy resolves the host name, because a device behind a proxy often cannot. */
    Socket openTunnel(String targetHost, int targetPort, Duration timeout) throws IOException {
        String target = (targetHost.contains(":") ? "[" + targetHost + "]" : targetHost) + ":" + targetPort;
        try {
            Socket socket = TlsHandshaker.connectTcp(host, port, timeout);
            try (SocketDeadline _ = new SocketDeadline(socket, timeout)) {
                String request =
                        "CONNECT " + target + " HTTP/1.1\r\nHost: " + target + "\r\n" + authorizationHeader + "\r\n";
                socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
                String statusLine = readStatusLine(socket.getInputStream());
                if (!statusLine.matches("HTTP/\\S+ 2\\d\\d.*")) {
                    throw new IOException(
                            "responded with '" + statusLine + "'; the proxy must allow CONNECT to " + target);
                }
                return socket;
            } catch (IOException e) {
                socket.close();
                throw e;
            }
        } catch (IOException e) {
            throw new IOException("the proxy " + host + ":" + port + ": " + ConnectionFaults.describe(e), e);
        }
    }

    @Override
    public int get(URI url, Duration timeout) throws IOException {
        return get(url, timeout, (SSLSocketFactory) SSLSocketFactory.getDefault());
    }

    /** Sends a GET request through the proxy, and returns the status code. */
    int get(URI url, Duration timeout, SSLSocketFactory tlsFactory) throws IOException {
        if (url.getHost() == null || !url.toString().matches("(?i)https?:.*")) {
            throw new IllegalArgumentException("not a URL of HTTP");
        }
        boolean isHttps = url.getScheme().equalsIgnoreCase("https");
        // Remove the brackets around an IPv6 address.
        String targetHost = url.getHost().replaceAll("[\\[\\]]", "");
        int tlsPort = url.getPort() < 0 ? 443 : url.getPort();
        String authority = url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort());
        String pathAndHeaders =
                (url.getRawPath().isEmpty() ? "/" : "") + url.toURL().getFile() + " HTTP/1.1\r\nHost: " + authority
                        + "\r\nUser-Agent: AION\r\nConnection: close\r\n";
        try (Socket socket = isHttps
                        ? openTunnel(targetHost, tlsPort, timeout)
                        : TlsHandshaker.connectTcp(host, port, timeout);
                SocketDeadline _ = new SocketDeadline(socket, timeout)) {
            if (!isHttps) {
                // Let the proxy forward a plain HTTP request, because most proxies open no tunnel to port 80.
                return sendRequest(socket, "GET http://" + authority + pathAndHeaders + authorizationHeader);
            }
            SSLSocket tlsSocket = (SSLSocket) tlsFactory.createSocket(socket, targetHost, tlsPort, false);
            SSLParameters parameters = tlsSocket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            tlsSocket.setSSLParameters(parameters);
            return sendRequest(tlsSocket, "GET " + pathAndHeaders);
        }
    }

    private static int sendRequest(Socket socket, String head) throws IOException {
        socket.getOutputStream().write((head + "\r\n").getBytes(StandardCharsets.UTF_8));
        Matcher status = STATUS_LINE.matcher(readStatusLine(socket.getInputStream()));
        if (!status.lookingAt()) {
            throw new IOException("the response is not HTTP");
        }
        return Integer.parseInt(status.group(1));
    }

    /**
     * Reads the response header and returns its status line. Reads one byte at a time, so that it consumes none of the
     * TLS data that follows in a tunnel.
     */
    private static String readStatusLine(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        // Read until the empty line that ends the header. Only the last four characters need to be searched.
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            int next = in.read();
            if (next < 0 || head.length() > MAX_HEADER_BYTES) {
                throw new IOException("the response is not HTTP");
            }
            head.append((char) next);
        }
        return head.substring(0, head.indexOf("\r"));
    }
}
