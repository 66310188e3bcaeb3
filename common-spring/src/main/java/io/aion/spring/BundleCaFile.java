package io.aion.spring;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.Collections;
import org.springframework.boot.autoconfigure.ssl.PropertiesSslBundle;
import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundle;

/**
 * Exports the trust store of a Spring Boot SSL bundle as a PEM file. Microservices in other languages must trust the
 * same CAs, and they get only a URL with {@code cacertfile}.
 */
final class BundleCaFile {

    private BundleCaFile() {}

    /**
     * Writes the file, unless it is up to date, and returns its path.
     *
     * @throws IllegalArgumentException if the bundle does not exist, is more than a trust store, or can't be exported
     */
    static Path write(Binder binder, String name, AionHome home) {
        SslProperties.Bundles bundles =
                binder.bindOrCreate("spring.ssl", SslProperties.class).getBundle();
        SslBundle bundle = bundles.getPem().containsKey(name)
                ? PropertiesSslBundle.get(bundles.getPem().get(name))
                : bundles.getJks().containsKey(name)
                        ? PropertiesSslBundle.get(bundles.getJks().get(name))
                        : null;
        if (bundle == null
                || !(bundle.getStores().getTrustStore() instanceof KeyStore trusted)
                || bundle.getStores().getKeyStore() != null
                || bundle.getOptions().isSpecified()) {
            throw new IllegalArgumentException(
                    "spring.rabbitmq.ssl.bundle names '" + name + "', which must be a bundle below"
                            + " spring.ssl.bundle with only a truststore. AION can't pass a keystore or options on to microservices");
        }
        Path path = home.root().resolve("rabbitmq-ca-" + name + ".crt");
        try {
            StringBuilder pem = new StringBuilder();
            for (String alias :
                    Collections.list(trusted.aliases()).stream().sorted().toList()) {
                pem.append("-----BEGIN CERTIFICATE-----\n")
                        .append(Base64.getMimeEncoder()
                                .encodeToString(trusted.getCertificate(alias).getEncoded()))
                        .append("\n-----END CERTIFICATE-----\n");
            }
            AtomicFile file = AtomicFile.shared(path);
            if (!file.read().contentEquals(pem)) {
                file.write(pem.toString());
            }
            return path;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    "could not export the SSL bundle '" + name + "' to " + path + ": " + e, e);
        }
    }
}
