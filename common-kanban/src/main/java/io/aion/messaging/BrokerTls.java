package io.aion.messaging;

import com.rabbitmq.client.ConnectionFactory;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;

/**
 * Verifies RabbitMQ's certificate for {@code amqps://} and {@code https://}, because the Java client would otherwise
 * trust any certificate. The certificate must match the host in the address, and be signed by a CA that the JVM trusts.
 * With {@code ?cacertfile=/path/ca.crt} in the address, only the CAs in that PEM file are trusted. Other RabbitMQ
 * clients use the same parameter.
 */
public final class BrokerTls {

    private static final String CA_FILE_PARAMETER = "cacertfile=";

    private BrokerTls() {}

    /** Returns the CA file that the address names. */
    static Optional<Path> caFile(URI address) {
        String query = address.getRawQuery();
        if (query != null) {
            for (String parameter : query.split("&")) {
                if (parameter.startsWith(CA_FILE_PARAMETER)) {
                    // Protect a plus sign, which URLDecoder would turn into a space.
                    String file =
                            parameter.substring(CA_FILE_PARAMETER.length()).replace("+", "%2B");
                    return Optional.of(Path.of(URLDecoder.decode(file, StandardCharsets.UTF_8)));
                }
            }
        }
        return Optional.empty();
    }

    /** Enables certificate verification. The CA file is read for each connection, so renewing it needs no restart. */
    static void configure(ConnectionFactory factory, URI address) {
        factory.setSslContextFactory(name -> {
            try {
                return createSslContext(address);
            } catch (IOException e) {
                throw new IllegalStateException(e.getMessage(), e);
            }
        });
        factory.enableHostnameVerification();
    }

    /**
     * Returns a TLS context that trusts the address's CA file, or else the CAs that the JVM trusts.
     *
     * @param address an {@code amqps://} or {@code https://} address
     * @throws IOException if the file cannot be read or contains no certificate
     */
    public static SSLContext createSslContext(URI address) throws IOException {
        Path file = caFile(address).orElse(null);
        try {
            if (file == null) {
                return SSLContext.getDefault();
            }
            TrustManagerFactory trustManagerFactory =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trustManagerFactory.init(loadTrustStore(file));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trustManagerFactory.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new SSLException((file == null ? "the JVM's trust store" : file) + " can't be used", e);
        }
    }

    private static KeyStore loadTrustStore(Path file) throws IOException, GeneralSecurityException {
        Collection<? extends Certificate> certificates;
        try (InputStream in = Files.newInputStream(file)) {
            certificates = CertificateFactory.getInstance("X.509").generateCertificates(in);
        } catch (IOException e) {
            throw new IOException(
                    "the cacertfile of the server's address, " + file + ", can't be read: " + e.getMessage(), e);
        }
        if (certificates.isEmpty()) {
            throw new IOException("the cacertfile of the server's address, " + file + ", contains no certificate");
        }
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        int index = 0;
        for (Certificate certificate : certificates) {
            store.setCertificateEntry(Integer.toString(index++), certificate);
        }
        return store;
    }
}
