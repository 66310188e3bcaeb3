package io.aion.send.trust;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Accepts any device that proves possession of its private key in the TLS handshake. The caller decides afterwards
 * whether to trust the key, so that it can tell a refused device the reason. Certificate dates are ignored, because the
 * clock of either device may be wrong.
 */
final class AnyKeyTrustManager extends X509ExtendedTrustManager {

    /** Returns the peer's public key, in the format of {@link DeviceKey#encodedPublicKey()}. */
    static String peerKey(SSLSession session) throws SSLPeerUnverifiedException {
        return DeviceKey.encodedPublicKey(session.getPeerCertificates()[0].getPublicKey());
    }

    private static void checkKeyAlgorithm(X509Certificate... chain) throws CertificateException {
        if (chain.length == 0 || !chain[0].getPublicKey().getAlgorithm().equals(DeviceKey.ALGORITHM)) {
            throw new CertificateException("this is not the certificate of a device");
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        checkKeyAlgorithm(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        checkKeyAlgorithm(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        checkKeyAlgorithm(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        checkKeyAlgorithm(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        checkKeyAlgorithm(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        checkKeyAlgorithm(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
