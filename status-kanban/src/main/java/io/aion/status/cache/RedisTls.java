package io.aion.status.cache;

import io.aion.spring.ServerCa;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.Assert;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Configures TLS for Redis and Sentinel. With {@code cacertfile} in the address, a certificate must have the server's
 * name. Without it, a wrong name is only logged: Sentinel announces IP addresses, which few certificates list.
 */
final class RedisTls {

    private static final Logger LOG = LoggerFactory.getLogger(RedisTls.class);

    private final boolean isEnabled;
    private final Optional<SSLContext> caContext;
    private final Set<String> reportedHosts = ConcurrentHashMap.newKeySet();

    RedisTls(String url) {
        isEnabled = url.startsWith("rediss");
        caContext = isEnabled ? ServerCa.sslContext(url) : Optional.empty();
        if (!isEnabled && !ServerCa.withoutParameter(url).equals(url)) {
            String problem = "aion.redis.url has the parameter cacertfile, but uses no TLS. Begin it with rediss";
            // Without Sentinel, 0.1.0 accepts such an address, so it must keep working.
            Assert.isTrue(!url.startsWith("redis-sentinel:"), problem);
            LOG.warn(problem);
        }
    }

    DefaultJedisClientConfig.Builder applyTo(DefaultJedisClientConfig.Builder client) {
        // Always pass parameters, because Jedis 7.5 and later verify the name if there are none.
        SSLParameters parameters = new SSLParameters();
        if (caContext.isPresent()) {
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            client.sslSocketFactory(caContext.get().getSocketFactory());
        } else {
            client.hostnameVerifier(this::warnOfWrongName);
        }
        return client.ssl(isEnabled).sslParameters(parameters);
    }

    private boolean warnOfWrongName(String host, SSLSession session) {
        try {
            Collection<List<?>> names =
                    ((X509Certificate) session.getPeerCertificates()[0]).getSubjectAlternativeNames();
            boolean isListed = Stream.ofNullable(names)
                    .flatMap(Collection::stream)
                    .map(name -> name.get(1).toString())
                    .anyMatch(name ->
                            name.equalsIgnoreCase(host) || name.equalsIgnoreCase(host.replaceFirst("[^.]+", "*")));
            if (!isListed && reportedHosts.add(host)) {
                LOG.warn(
                        "the certificate of Redis at {} is for another name. AION connects anyway. To verify names, add ?cacertfile=/path/ca.crt to aion.redis.url",
                        host);
            }
            return true;
        } catch (SSLPeerUnverifiedException | CertificateParsingException e) {
            throw new JedisConnectionException(
                    "the TLS handshake with Redis at " + host
                            + " failed. If your company's CA has signed its certificate, add ?cacertfile=/path/ca.crt to aion.redis.url",
                    e);
        }
    }
}
