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

/** The web server of one page. It shares no port, thread or filter with AION's own HTTP interface. */
public final class PageServer implements AutoCloseable {

    /** A socket and a call for each browser; more wait. Tomcat's buffers for 500 calls at once do not fit AION's heap. */
    private static final int MAX_CONNECTIONS = 2 * PageServlet.MAX_BROWSERS;

    /** After a burst, Tomcat would keep the buffers of 200 calls. */
    private static final int KEPT_BUFFERS = 20;

    private static final String BUNDLE = "page";

    private final UserPage page;
    private final String pem;
    private final WebServer server;

    /**
     * Begins to serve.
     *
     * @param pem the text that {@code tls} was made of
     * @throws IOException if the port can't be had
     */
    public PageServer(UserPage page, String pem, Optional<SslBundle> tls, PageServlet servlet) throws IOException {
        this.page = page;
        this.pem = pem;
        boolean behindNodePort = page.nodePort() != 0 && System.getenv("KUBERNETES_SERVICE_HOST") != null;
        InetAddress address = InetAddress.ofLiteral(behindNodePort ? "0.0.0.0" : page.listen());
        checkPort(address);
        TomcatServletWebServerFactory factory = new TomcatServletWebServerFactory(page.port());
        factory.setAddress(address);
        tls.ifPresent(bundle -> {
            factory.setSsl(Ssl.forBundle(BUNDLE));
            factory.setSslBundles(new DefaultSslBundleRegistry(BUNDLE, bundle));
        });
        factory.addConnectorCustomizers(connector -> {
            connector.getProtocolHandler().setExecutor(new VirtualThreadExecutor("page-" + page.name() + "-"));
            connector.setProperty("maxConnections", Integer.toString(MAX_CONNECTIONS));
            connector.setProperty("processorCache", Integer.toString(KEPT_BUFFERS));
            connector.setProperty("connectionTimeout", "20000");
            // A browser keeps up to six connections after it has loaded the page, and each counts.
            connector.setProperty("keepAliveTimeout", "5000");
            // A browser reads a refusal only after it has sent its whole body.
            connector.setProperty(
                    "maxSwallowSize", Long.toString(Math.min(page.maxSize() + (2 << 20), Integer.MAX_VALUE)));
        });
        factory.addContextCustomizers(context -> {
            context.addServletContainerInitializer(new WsSci(), null);
            ErrorReportValve errors = new ErrorReportValve();
            errors.setShowReport(false);
            errors.setShowServerInfo(false);
            context.getParent().getPipeline().addValve(errors);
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

    /** The key and the certificates in a PEM text. Throws {@link IOException} with what is missing. */
    public static SslBundle tls(UserPage page, String pem) throws IOException {
        try {
            PemContent content = Objects.requireNonNull(PemContent.of(pem));
            SslBundle bundle = SslBundle.of(
                    new PemSslStoreBundle(PemSslStore.of(content.getCertificates(), content.getPrivateKey()), null));
            bundle.createSslContext();
            return bundle;
        } catch (RuntimeException e) {
            throw new IOException(
                    "the secret " + page.certificate() + " must hold the certificates and their private key in PEM,"
                            + " without a password (cat fullchain.pem privkey.pem > " + page.certificate() + ")",
                    e);
        }
    }

    /** Tomcat would log a stack trace at each attempt. */
    private void checkPort(InetAddress address) throws IOException {
        try {
            new ServerSocket(page.port(), 1, address).close();
        } catch (IOException e) {
            throw new IOException(
                    "AION can't listen on " + page.listen() + ", port " + page.port() + " (" + e.getMessage()
                            + "); change 'port' or 'listen'",
                    e);
        }
    }

    public UserPage page() {
        return page;
    }

    public boolean uses(String certificate) {
        return pem.equals(certificate);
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
