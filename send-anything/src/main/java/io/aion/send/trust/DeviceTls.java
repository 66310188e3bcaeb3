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
 * Creates the TLS 1.3 engines for connections between devices.
 *
 * <p>The engines use the BoringSSL that is bundled with gRPC. Java's own AES is 100 times slower in AION, which runs
 * without the C2 compiler. If BoringSSL is unavailable, the engines use Java's ChaCha20.
 */
final class DeviceTls {

    /** The ALPN protocol for kanban and files. */
    static final String ALPN_DEVICE = "aion-device/1";
    /** The ALPN protocol for joining two devices. */
    static final String ALPN_JOIN = "aion-join/1";

    /** The ALPN protocol by which a worker device reports to its master, and gets its services.yml. */
    static final String ALPN_WORKER = "aion-worker/1";

    /** How long a certificate stays valid after its creation, in renewal periods. */
    private static final int VALIDITY_PERIODS = 3;

    private static final List<String> FALLBACK_CIPHERS = List.of("TLS_CHACHA20_POLY1305_SHA256");

    /**
     * The TLS contexts for one certificate.
     *
     * @param clients the client contexts, by ALPN protocol
     * @param createdAtNanos the creation time, from {@link System#nanoTime()}
     */
    record Contexts(SslContext server, Map<String, SslContext> clients, long createdAtNanos) {
        void release() {
            // Open connections are not affected, because each holds its own reference to its context.
            Stream.concat(Stream.of(server), clients.values().stream()).forEach(ReferenceCountUtil::release);
        }
    }

    private final Path folder;
    private final Duration renewalPeriod;
    private final Clock clock;
    private @Nullable DeviceKey key;
    private @Nullable Contexts contexts;

    /**
     * Creates an instance that loads its key on demand.
     *
     * @param folder the folder of this device's key
     * @param renewalPeriod the interval at which the certificate is renewed
     */
    DeviceTls(Path folder, Duration renewalPeriod, Clock clock) {
        this.folder = folder;
        this.renewalPeriod = renewalPeriod;
        this.clock = clock;
    }

    /** Returns this device's key, and creates it on first use. */
    synchronized DeviceKey key() throws IOException {
        DeviceKey loaded = key == null ? DeviceKey.loadOrCreate(folder) : key;
        key = loaded;
        return loaded;
    }

    /** Creates an engine for an incoming connection. */
    SSLEngine newServerEngine() throws IOException {
        return contexts().server().newEngine(UnpooledByteBufAllocator.DEFAULT);
    }

    /** Creates an engine for an outgoing connection with {@link #ALPN_DEVICE}, {@link #ALPN_JOIN} or {@link #ALPN_WORKER}. */
    SSLEngine newClientEngine(String protocol) throws IOException {
        return Objects.requireNonNull(contexts().clients().get(protocol)).newEngine(UnpooledByteBufAllocator.DEFAULT);
    }

    /** Returns the contexts, and renews them when due. The first call is slow. */
    synchronized Contexts contexts() throws IOException {
        Contexts current = contexts;
        if (current == null || System.nanoTime() - current.createdAtNanos() >= renewalPeriod.toNanos()) {
            Contexts old = current;
            current = createContexts();
            contexts = current;
            if (old != null) {
                old.release();
            }
        }
        return current;
    }

    /** Creates contexts with a new certificate for the same device key. */
    private Contexts createContexts() throws IOException {
        DeviceKey deviceKey = key();
        Instant now = clock.instant();
        try {
            X509Certificate certificate = Certificates.selfSigned(
                    deviceKey.publicKey(),
                    deviceKey.privateKey(),
                    now.minus(renewalPeriod),
                    now.plus(renewalPeriod.multipliedBy(VALIDITY_PERIODS)));
            return new Contexts(
                    buildContext(
                            SslContextBuilder.forServer(deviceKey.privateKey(), certificate)
                                    .clientAuth(ClientAuth.REQUIRE),
                            ALPN_DEVICE,
                            ALPN_JOIN,
                            ALPN_WORKER),
                    Map.of(
                            ALPN_DEVICE,
                            buildClientContext(deviceKey, certificate, ALPN_DEVICE),
                            ALPN_JOIN,
                            buildClientContext(deviceKey, certificate, ALPN_JOIN),
                            ALPN_WORKER,
                            buildClientContext(deviceKey, certificate, ALPN_WORKER)),
                    System.nanoTime());
        } catch (GeneralSecurityException e) {
            throw new IOException("the certificate of this device can't be created: " + e.getMessage(), e);
        }
    }

    private static SslContext buildClientContext(DeviceKey deviceKey, X509Certificate certificate, String protocol)
            throws IOException {
        return buildContext(
                SslContextBuilder.forClient()
                        .keyManager(deviceKey.privateKey(), certificate)
                        // Skip host name verification, because the key identifies the peer.
                        .endpointIdentificationAlgorithm(null),
                protocol);
    }

    /** Builds a context that accepts any key. Whether the key is trusted is checked after the handshake. */
    private static SslContext buildContext(SslContextBuilder builder, String... protocols) throws IOException {
        boolean hasBoringSsl = OpenSsl.isAvailable();
        return builder.sslProvider(hasBoringSsl ? SslProvider.OPENSSL_REFCNT : SslProvider.JDK)
                // The key store exists only in memory. JKS avoids the 0.1 s that the default type spends on password
                // hashing.
                .keyStoreType("JKS")
                .ciphers(hasBoringSsl ? null : FALLBACK_CIPHERS)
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
