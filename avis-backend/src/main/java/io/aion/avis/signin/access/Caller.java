package io.aion.avis.signin.access;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The origin of a request, as far as it can be determined.
 *
 * @param remote whether the request comes from another machine. A request from the loopback interface also counts as
 *     remote if its host name or headers reveal a local reverse proxy
 * @param proxied whether the request passed through a reverse proxy
 * @param encrypted whether the client's connection uses TLS
 * @param address the key for limiting password attempts; empty if a proxy hides the client's address, so that the
 *     proxy's users do not share one limit
 */
public record Caller(boolean remote, boolean proxied, boolean encrypted, String address) {

    /** Headers that indicate a proxy, in addition to those that start with {@code x-forwarded-}. */
    private static final List<String> PROXY_HEADERS = List.of("forwarded", "via", "x-real-ip");

    private static final String FORWARDED_PREFIX = "x-forwarded-";
    /** The bytes of an IPv6 address that identify a caller, who usually controls a whole /64 network. */
    private static final int IPV6_PREFIX_BYTES = 8;

    /**
     * The relevant properties of an HTTP request.
     *
     * @param peerAddress the remote address of the connection
     * @param hasLoopbackNames whether {@code Host} and {@code Origin} name the loopback interface
     * @param secure whether the connection itself is encrypted
     * @param headerNames the names of all headers, in lower case
     * @param forwardedFor all {@code X-Forwarded-For} values, separated by commas
     * @param forwardedProto all {@code X-Forwarded-Proto} values, separated by commas
     */
    public record Request(
            String peerAddress,
            boolean hasLoopbackNames,
            boolean secure,
            List<String> headerNames,
            String forwardedFor,
            String forwardedProto) {}

    /**
     * Determines a request's origin.
     *
     * @param isTrustedProxy tests whether an address is a trusted proxy; loopback is always trusted
     */
    public static Caller of(Request request, Predicate<String> isTrustedProxy) {
        boolean hasProxyHeader = request.headerNames().stream()
                .anyMatch(name -> PROXY_HEADERS.contains(name) || name.startsWith(FORWARDED_PREFIX));
        boolean remote = !isLoopback(request.peerAddress()) || !request.hasLoopbackNames() || hasProxyHeader;
        Predicate<String> isTrusted = address -> isLoopback(address) || isTrustedProxy.test(address);
        boolean isPeerTrusted = isTrusted.test(request.peerAddress());
        // A local proxy may add no header, and show itself only by an external host name.
        boolean proxied = hasProxyHeader || (remote && isPeerTrusted);
        boolean encrypted = request.secure()
                || isPeerTrusted
                        && !request.forwardedProto().isBlank()
                        && splitAtCommas(request.forwardedProto()).stream()
                                .allMatch(part -> part.toLowerCase(Locale.ROOT).equals("https"));
        if (!isPeerTrusted) {
            return new Caller(remote, proxied, encrypted, rateLimitKey(request.peerAddress()));
        }
        // The client is the last X-Forwarded-For entry that is not a trusted proxy. The client could have forged all
        // earlier entries, so they are never used. An unparsable entry becomes "", and also ends the search.
        String address = splitAtCommas(request.forwardedFor()).reversed().stream()
                .filter(part -> !part.isEmpty())
                .map(Caller::withoutPort)
                .filter(part -> part.isEmpty() || !isTrusted.test(part))
                .findFirst()
                .map(Caller::rateLimitKey)
                .orElse("");
        return new Caller(remote, proxied, encrypted, address);
    }

    private static List<String> splitAtCommas(String headerValue) {
        return Arrays.stream(headerValue.split(",", -1)).map(String::strip).toList();
    }

    /**
     * Removes the port from {@code 192.0.2.7:4711} or {@code [2001:db8::1]:4711}. Returns an empty string for a value
     * such as {@code unknown}.
     */
    private static String withoutPort(String hostAndPort) {
        return parseIpAddress(hostAndPort)
                .or(() -> parseIpAddress(hostAndPort.replaceFirst(":[0-9]{1,5}$", "")))
                .map(InetAddress::getHostAddress)
                .orElse("");
    }

    private static boolean isLoopback(String address) {
        return parseIpAddress(address).filter(InetAddress::isLoopbackAddress).isPresent();
    }

    /**
     * Returns the key for rate limiting: an IPv4 address, the /64 prefix of an IPv6 address, or an empty string for
     * other input.
     */
    private static String rateLimitKey(String address) {
        Optional<InetAddress> parsed = parseIpAddress(address);
        if (parsed.isPresent() && parsed.get() instanceof Inet6Address ipv6) {
            return Arrays.toString(Arrays.copyOf(ipv6.getAddress(), IPV6_PREFIX_BYTES));
        }
        return parsed.map(InetAddress::getHostAddress).orElse("");
    }

    /** Parses an IP address without a DNS lookup. */
    private static Optional<InetAddress> parseIpAddress(String address) {
        try {
            return Optional.of(InetAddress.ofLiteral(address));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
