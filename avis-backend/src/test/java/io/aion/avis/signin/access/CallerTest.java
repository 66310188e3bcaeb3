package io.aion.avis.signin.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how an HTTP request's origin is determined from its peer address and proxy headers. A {@code Caller} has the
 * fields remote, proxied, encrypted and address. The address is the key for limiting password attempts, and is empty if
 * unknown.
 */
class CallerTest {

    private static final String LOOPBACK = "127.0.0.1";

    @Test
    void browserOnTheMachineOrBehindATunnelIsLocal() {
        assertThat(caller(LOOPBACK, true, List.of("host", "accept", "origin")).remote())
                .isFalse();
        assertThat(caller("0:0:0:0:0:0:0:1", true, List.of("host")).remote()).isFalse();
    }

    @Test
    void anySignOfAnotherMachineMakesTheCallerRemote() {
        assertThat(caller("192.0.2.7", true, List.of("host")).remote()).isTrue();
        assertThat(caller(LOOPBACK, false, List.of("host")).remote()).isTrue();
        for (String header : List.of("forwarded", "x-forwarded-for", "x-forwarded-host", "x-real-ip", "via")) {
            assertThat(caller(LOOPBACK, true, List.of("host", header)).remote())
                    .as(header)
                    .isTrue();
        }
    }

    @Test
    void forwardedHeadersAreTrustedOnlyFromKnownProxies() {
        assertThat(forwarded(LOOPBACK, "198.51.100.9", "https"))
                .isEqualTo(new Caller(true, true, true, "198.51.100.9"));
        assertThat(forwarded("10.1.2.3", "198.51.100.9", "https"))
                .isEqualTo(new Caller(true, true, true, "198.51.100.9"));
        assertThat(forwarded("192.0.2.7", "198.51.100.9", "https"))
                .isEqualTo(new Caller(true, true, false, "192.0.2.7"));
    }

    /** Otherwise, anyone who opens the page could use the calls that programs make without a token. */
    @Test
    void proxyIsDistinguishedFromADirectCaller() {
        assertThat(caller("192.0.2.7", false, List.of("host")).proxied()).isFalse();
        assertThat(caller("192.0.2.7", false, List.of("host", "forwarded")).proxied())
                .isTrue();
        assertThat(caller(LOOPBACK, false, List.of("host")).proxied())
                .as("it passes on the name only")
                .isTrue();
        assertThat(caller(LOOPBACK, true, List.of("host")).proxied()).isFalse();
    }

    /** Addresses that the caller supplies come before those that the proxies append. */
    @Test
    void callerAddressIsTheLastOneThatIsNotAProxy() {
        assertThat(forwarded(LOOPBACK, "203.0.113.1, 198.51.100.9, 10.1.2.3", "https")
                        .address())
                .isEqualTo("198.51.100.9");
        assertThat(forwarded(LOOPBACK, "x".repeat(9_000), "https").address()).isEmpty();
        assertThat(forwarded(LOOPBACK, "", "https").address()).isEmpty();
        assertThat(forwarded("10.1.2.3", "10.42.0.1", "https").address())
                .as("a balancer has put its own address in place of the caller's")
                .isEmpty();
        // IPv6 addresses in the same /64 network count as one caller.
        assertThat(forwarded(LOOPBACK, "2001:db8::1", "https").address())
                .as("one household")
                .isEqualTo(forwarded(LOOPBACK, "2001:db8::ffff:2", "https").address())
                .isNotEqualTo(forwarded(LOOPBACK, "2001:db9::1", "https").address());
    }

    /** Otherwise, all callers would share one count of wrong passwords. */
    @Test
    void portIsStrippedFromTheAddress() {
        assertThat(forwarded(LOOPBACK, "198.51.100.9:51234, 10.1.2.3:80, 127.0.0.1:443", "https")
                        .address())
                .isEqualTo("198.51.100.9");
        for (String node : List.of("[2001:db8::1]:51234", "[2001:db8::1]", "2001:db8::1:51234")) {
            assertThat(forwarded(LOOPBACK, node, "https").address())
                    .as(node)
                    .isNotEmpty()
                    .isEqualTo(forwarded(LOOPBACK, "2001:db8::1", "https").address());
        }
    }

    @Test
    void addressSuppliedByTheCallerIsIgnoredEvenIfTheProxyHidesTheRealOne() {
        assertThat(forwarded(LOOPBACK, "203.0.113.1, unknown", "https").address())
                .isEmpty();
    }

    @Test
    void everyHopMustBeEncrypted() {
        assertThat(forwarded(LOOPBACK, "", "HTTPS").encrypted()).isTrue();
        for (String proto : List.of("", "http", "https,http", "http,https", "https,")) {
            assertThat(forwarded(LOOPBACK, "", proto).encrypted()).as(proto).isFalse();
        }
    }

    /**
     * Returns the caller of a plain HTTP request with these header names. {@code loopbackNames} is whether the Host and
     * Origin headers name the loopback interface.
     */
    private static Caller caller(String peer, boolean loopbackNames, List<String> headers) {
        return Caller.of(new Caller.Request(peer, loopbackNames, false, headers, "", ""), proxy -> false);
    }

    /** Returns the caller of a request with X-Forwarded-For and -Proto. Loopback and 10.* are trusted proxies. */
    private static Caller forwarded(String peer, String forwardedFor, String proto) {
        return Caller.of(
                new Caller.Request(peer, true, false, List.of("x-forwarded-for"), forwardedFor, proto),
                address -> address.startsWith("10."));
    }
}
