package io.aion.avis.userpages.server;

import io.aion.services.UserPage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Objects;
import java.util.Optional;
import org.apache.catalina.valves.ErrorReportValve;
import org.apache.tomcat.util.threads.VirtualThreadExecutor;
import org.apache.tomcat.websocket.server.WsSci;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.boot.ssl.pem.PemSslStore;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServer;

/**
 * The web server of one user-defined web page or dashboard, an entry of {@code pages} in services.yml. It shares no
 * port, thread or filter with AION's own HTTP interface.
 */
public final class PageServer implements AutoCloseable {

    /**
     * Allows one WebSocket and one request per browser. Further connections wait. Tomcat's buffers for 500 connections
     * would exceed AION's heap.
     */
    private static final int MAX_CONNECTIONS = 2 * PageServlet.MAX_BROWSERS;

    /**
     * The number of request processors, with their buffers, that Tomcat keeps for reuse. By default, it would keep 200
     * after a burst.
     */
    private static final int PROCESSOR_CACHE_SIZE = 20;

    private static final String SSL_BUNDLE_NAME = "page";

    private final UserPage page;
    private final String pem;
    private final WebServer server;

    /**
     * Starts the server.
     *
     * @param pem the PEM text from which {@code tls} was created
     * @throws IOException if the port can't be bound
     */
    public PageServer(UserPage page, String pem, Optional<SslBundle> tls, PageServlet servlet) throws IOException {
        this.page = page;
        this.pem = pem;
        // A Kubernetes NodePort forwards to the pod's own IP address, so listen on all interfaces in that case.
        boolean behindNodePort = page.nodePort() != 0 && System.getenv("KUBERNETES_SERVICE_HOST") != null;
        InetAddress address = InetAddress.ofLiteral(behindNodePort ? "0.0.0.0" : page.listen());
        checkPort(address);
        TomcatServletWebServerFactory factory = new TomcatServletWebServerFactory(page.port());
        factory.setAddress(address);
        tls.ifPresent(bundle -> {
            factory.setSsl(Ssl.forBundle(SSL_BUNDLE_NAME));
            factory.setSslBundles(new DefaultSslBundleRegistry(SSL_BUNDLE_NAME, bundle));
        });
        factory.addConnectorCustomizers(connector -> {
            connector.getProtocolHandler().setExecutor(new VirtualThreadExecutor("page-" + page.name() + "-"));
            connector.setProperty("maxConnections", Integer.toString(MAX_CONNECTIONS));
            connector.setProperty("processorCache", Integer.toString(PROCESSOR_CACHE_SIZE));
            connector.setProperty("connectionTimeout", "20000");
            // Close idle connections soon: each browser keeps up to six, and all count towards the limit.
            connector.setProperty("keepAliveTimeout", "5000");
            // Drain rejected uploads, up to 2 MiB beyond the page's limit, because a browser reads the error only after
            // sending its whole body.
            connector.setProperty(
                    "maxSwallowSize", Long.toString(Math.min(page.maxSize() + (2 << 20), Integer.MAX_VALUE)));
        });
        factory.addContextCustomizers(context -> {
            context.addServletContainerInitializer(new WsSci(), null);
            ErrorReportValve errorValve = new ErrorReportValve();
            errorValve.setShowReport(false);
            errorValve.setShowServerInfo(false);
            context.getParent().getPipeline().addValve(errorValve);
        });
        server = factory.getWebServer(
                context -> context.addServlet("page", servlet).addMapping("/*"));
        try {
            server.start();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Parses the private key and the certificates from PEM text. Throws {@link IOException} if they are unusable. */
    public static SslBundle parseSslBundle(UserPage page, String pem) throws IOException {
        try {
            PemContent content = Objects.requireNonNull(PemContent.of(pem));
            SslBundle bundle = SslBundle.of(
                    new PemSslStoreBundle(PemSslStore.of(content.getCertificates(), content.getPrivateKey()), null));
            bundle.createSslContext();
            return bundle;
        } catch (RuntimeException e) {
            throw new IOException(
                    "the secret " + page.certificate()
                            + " must hold the TLS certificate chain and its unencrypted private key in PEM format."
                            + " To create the file, run: cat fullchain.pem privkey.pem > " + page.certificate(),
                    e);
        }
    }

    /** Tests the port first, because Tomcat would log a stack trace for every failed attempt. */
    private void checkPort(InetAddress address) throws IOException {
        try {
            new ServerSocket(page.port(), 1, address).close();
        } catch (IOException e) {
            throw new IOException(
                    "AION can't listen on " + page.listen() + ", port " + page.port() + " (" + e.getMessage()
                            + "); change 'port' or 'listen' of this page in services.yml",
                    e);
        }
    }

    public UserPage page() {
        return page;
    }

    public boolean usesPem(String otherPem) {
        return pem.equals(otherPem);
    }

    public String address() {
        String host = page.listen().contains(":") ? "[" + page.listen() + "]" : page.listen();
        return (pem.isEmpty() ? "http://" : "https://") + host + ":" + page.port() + "/";
    }

    @Override
    public void close() {
        server.stop();
        server.destroy();
    }
}
