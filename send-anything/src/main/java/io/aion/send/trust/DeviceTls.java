package io.aion.send.trust;

import io.grpc.netty.shaded.io.netty.buffer.UnpooledByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSsl;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * TLS 1.3 as devices speak it. Encrypts with the BoringSSL that gRPC brings along: AION's services run without Java's second
 * compiler, and Java's own AES is then 100 times slower. Where BoringSSL does not run, Java's ChaCha20 takes its place.
 */
final class DeviceTls {

    /** Connections for kanban and files. */
    static final String DEVICE = "aion-device/1";
    /** Connections on which two devices get to know one another. */
    static final String JOIN = "aion-join/1";

    /** Connections on which a worker reports to its master, and gets its part. */
    static final String WORKER = "aion-worker/1";

    /** A certificate is valid for so many times the period after which it is made anew. */
    private static final int PERIODS = 3;

    private static final List<String> JAVA_CIPHERS = List.of("TLS_CHACHA20_POLY1305_SHA256");

    /**
     * What makes connections while a certificate is shown.
     *
     * @param clients by protocol
     * @param made on {@link System#nanoTime()}'s scale
     */
    record Contexts(SslContext server, Map<String, SslContext> clients, long made) {
        void release() {
            // Connections hold theirs for as long as they need it.
            Stream.concat(Stream.of(server), clients.values().stream()).forEach(ReferenceCountUtil::release);
        }
    }

    private final Path folder;
    private final Duration period;
    private final Clock clock;
    private @Nullable DeviceKey key;
    private @Nullable Contexts contexts;

    /**
     * Does nothing yet.
     *
     * @param folder of this device's key
     * @param period after which its certificate is made anew
     */
    DeviceTls(Path folder, Duration period, Clock clock) {
        this.folder = folder;
        this.period = period;
        this.clock = clock;
    }

    /** Of this device; made when it is first needed. */
    synchronized DeviceKey key() throws IOException {
        DeviceKey made = key == null ? DeviceKey.in(folder) : key;
        key = made;
        return made;
    }

    /** For a connection that another device has opened. */
    SSLEngine server() throws IOException {
        return contexts().server().newEngine(UnpooledByteBufAllocator.DEFAULT);
    }

    /** For a connection that this device opens, with {@link #DEVICE}, {@link #JOIN} or {@link #WORKER}. */
    SSLEngine client(String protocol) throws IOException {
        return Objects.requireNonNull(contexts().clients().get(protocol)).newEngine(UnpooledByteBufAllocator.DEFAULT);
    }

    /** The first call takes a moment. */
    synchronized Contexts contexts() throws IOException {
        Contexts now = contexts;
        if (now == null || System.nanoTime() - now.made() >= period.toNanos()) {
            Contexts old = now;
            now = make();
            contexts = now;
            if (old != null) {
                old.release();
            }
        }
        return now;
    }

    /** With a new certificate. Its key stays the device's own. */
    private Contexts make() throws IOException {
        DeviceKey device = key();
        Instant today = clock.instant();
        try {
            X509Certificate certificate = Certificates.make(
                    device.open(), device.secret(), today.minus(period), today.plus(period.multipliedBy(PERIODS)));
            return new Contexts(
                    context(
                            SslContextBuilder.forServer(device.secret(), certificate)
                                    .clientAuth(ClientAuth.REQUIRE),
                            DEVICE,
                            JOIN,
                            WORKER),
                    Map.of(
                            DEVICE,
                            client(device, certificate, DEVICE),
                            JOIN,
                            client(device, certificate, JOIN),
                            WORKER,
                            client(device, certificate, WORKER)),
                    System.nanoTime());
        } catch (GeneralSecurityException e) {
            throw new IOException("the certificate of this device can't be made: " + e.getMessage(), e);
        }
    }

    private static SslContext client(DeviceKey device, X509Certificate certificate, String protocol)
            throws IOException {
        return context(
                SslContextBuilder.forClient()
                        .keyManager(device.secret(), certificate)
                        // Not by the name of a host: the key says who it is.
                        .endpointIdentificationAlgorithm(null),
                protocol);
    }

    private static SslContext context(SslContextBuilder builder, String... protocols) throws IOException {
        boolean openssl = OpenSsl.isAvailable();
        return builder.sslProvider(openssl ? SslProvider.OPENSSL_REFCNT : SslProvider.JDK)
                // In memory only: Java's usual kind would spend 0.1 s on a password.
                .keyStoreType("JKS")
                .ciphers(openssl ? null : JAVA_CIPHERS)
                .protocols("TLSv1.3")
                .trustManager(new AnyKeyTrustManager())
                .applicationProtocolConfig(new ApplicationProtocolConfig(
                        Protocol.ALPN,
                        SelectorFailureBehavior.NO_ADVERTISE,
                        SelectedListenerFailureBehavior.ACCEPT,
                        protocols))
                .build();
    }
}
