package io.aion.fleet.help;

import io.aion.fleet.help.EventPlanner.DueEvent;
import io.aion.spring.ServiceClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * Creates Kubernetes Events on the service broker's Deployment, using this pod's service account. Uses a plain POST, so
 * that the send-anything service needs no Kubernetes client.
 */
public record EventWriter(Clock clock) implements Consumer<DueEvent> {

    /** The folder of the service account's files. The kubelet renews these files, so each call reads them again. */
    public static final String SERVICE_ACCOUNT_FOLDER = "/var/run/secrets/kubernetes.io/serviceaccount";

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * Creates the Event.
     *
     * @throws UncheckedIOException if Kubernetes does not accept it within 10 s
     */
    @Override
    public void accept(DueEvent dueEvent) {
        try {
            String namespace = readServiceAccountFile("namespace");
            String url = apiServerUrl() + "/api/v1/namespaces/" + namespace + "/events";
            Map<String, String> headers = Map.of("Authorization", "Bearer " + readServiceAccountFile("token"));
            ServiceClient client = new ServiceClient(TIMEOUT).tls(clusterSocketFactory());
            client.post(url, headers, toRequestBody(dueEvent, namespace)).orThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Map<String, Object> toRequestBody(DueEvent dueEvent, String namespace) {
        String now = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
        Map<String, String> brokerDeployment = Map.of(
                "apiVersion", "apps/v1", "kind", "Deployment", "namespace", namespace, "name", "aion-servicebroker");
        return Map.ofEntries(
                Map.entry("metadata", Map.of("generateName", "aion-")),
                Map.entry("involvedObject", brokerDeployment),
                Map.entry("source", Map.of("component", "aion")),
                Map.entry("type", dueEvent.isWarning() ? "Warning" : "Normal"),
                Map.entry("reason", dueEvent.reason()),
                Map.entry("message", dueEvent.message()),
                Map.entry("firstTimestamp", now),
                Map.entry("lastTimestamp", now),
                Map.entry("count", 1));
    }

    private static String apiServerUrl() {
        String host = System.getenv().getOrDefault("KUBERNETES_SERVICE_HOST", "kubernetes.default.svc");
        String port = System.getenv().getOrDefault("KUBERNETES_SERVICE_PORT", "443");
        return "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    private static String readServiceAccountFile(String name) throws IOException {
        return Files.readString(Path.of(SERVICE_ACCOUNT_FOLDER, name)).strip();
    }

    private static SSLSocketFactory clusterSocketFactory() throws IOException {
        Path file = Path.of(SERVICE_ACCOUNT_FOLDER, "ca.crt");
        try (InputStream pem = Files.newInputStream(file)) {
            KeyStore trustStore = KeyStore.getInstance(KeyStore.getDefaultType());
            trustStore.load(null, null);
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                trustStore.setCertificateEntry("authority-" + trustStore.size(), certificate);
            }
            TrustManagerFactory trustManagerFactory =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trustManagerFactory.init(trustStore);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trustManagerFactory.getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " can't be used: " + e.getMessage(), e);
        }
    }
}
