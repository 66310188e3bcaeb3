package io.aion.send.trust;

import io.aion.fleet.workers.ConnectionFaults;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.util.StringUtils;

/** An HTTP proxy that opens tunnels by CONNECT (RFC 9110). It sees only TLS. The JDK's own can't send a password with CONNECT by default. */
public final class HttpProxy {

    private static final int LONGEST_ANSWER = 16 << 10;
    private static final Pattern URL = Pattern.compile("http://(?:(.+)@)?([^@/\\s]+):(\\d{1,5})/?");

    private final String host;
    private final int port;
    private final String authorization;

    /** @throws IllegalArgumentException unless it is {@code http://[USER:PASSWORD@]HOST:PORT}. The message has no password */
    public HttpProxy(String url) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "aion.send-anything.proxy must be http://HOST:PORT or http://USER:PASSWORD@HOST:PORT");
        }
        host = parts.group(2);
        port = Integer.parseInt(parts.group(3));
        authorization = parts.group(1) == null
                ? ""
                : "Proxy-Authorization: Basic "
                        + Base64.getEncoder()
                                .encodeToString(StringUtils.uriDecode(parts.group(1), StandardCharsets.UTF_8)
                                        .getBytes(StandardCharsets.UTF_8))
                        + "\r\n";
    }

    /** The proxy looks the name up, since a device behind one often can't. */
    Socket tunnel(String toHost, int toPort, Duration within) throws IOException {
        String target = (toHost.contains(":") ? "[" + toHost + "]" : toHost) + ":" + toPort;
        try {
            Socket socket = TlsHandshaker.reach(host, port, within);
            try (SocketDeadline _ = new SocketDeadline(socket, within)) {
                String request = "CONNECT " + target + " HTTP/1.1\r\nHost: " + target + "\r\n" + authorization + "\r\n";
                socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
                String status = status(socket.getInputStream());
                if (!status.matches("HTTP/\\S+ 2\\d\\d.*")) {
                    throw new IOException("it answers '" + status + "'; it must allow CONNECT to " + target);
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

    /** Byte by byte, because what follows the head belongs to TLS. */
    private static String status(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            int next = in.read();
            if (next < 0 || head.length() > LONGEST_ANSWER) {
                throw new IOException("its answer is not HTTP");
            }
            head.append((char) next);
        }
        return head.substring(0, head.indexOf("\r"));
    }
}
