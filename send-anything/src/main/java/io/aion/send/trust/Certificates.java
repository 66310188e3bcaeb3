package io.aion.send.trust;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import javax.security.auth.x500.X500Principal;

/**
 * Builds self-signed X.509 certificates (RFC 5280). Java has no public API for this. Bouncy Castle would add 9 MB, and
 * keytool needs a process, a file and a password for each certificate.
 */
final class Certificates {

    private static final int SEQUENCE = 0x30;
    private static final int INTEGER = 2;
    private static final int BIT_STRING = 3;
    private static final int VERSION = 0xA0;
    private static final int SHORT_DATE = 0x17;
    private static final int LONG_DATE = 0x18;
    private static final int FIRST_SHORT_YEAR = 1950;
    private static final int LAST_SHORT_YEAR = 2049;
    private static final int SERIAL_BITS = 64;
    /** The DER encoding of the algorithm identifier ecdsa-with-SHA256, OID 1.2.840.10045.4.3.2. */
    private static final byte[] ALGORITHM =
            der(SEQUENCE, new byte[] {6, 8, 0x2A, (byte) 0x86, 0x48, (byte) 0xCE, 0x3D, 4, 3, 2});

    private static final byte[] NAME = new X500Principal("CN=AION device").getEncoded();

    private Certificates() {}

    /** Creates a self-signed certificate for an elliptic-curve key pair. */
    static X509Certificate selfSigned(PublicKey key, PrivateKey signer, Instant from, Instant to)
            throws GeneralSecurityException {
        // The fields are: version (2 means v3), serial number, algorithm, issuer, validity, subject and public key.
        byte[] content = der(
                SEQUENCE,
                der(VERSION, der(INTEGER, new byte[] {2})),
                der(INTEGER, new BigInteger(SERIAL_BITS, new SecureRandom()).toByteArray()),
                ALGORITHM,
                NAME,
                der(SEQUENCE, date(from), date(to)),
                NAME,
                key.getEncoded());
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(signer);
        signature.update(content);
        // A bit string starts with its number of unused bits, here 0.
        byte[] encoded = der(SEQUENCE, content, ALGORITHM, der(BIT_STRING, new byte[1], signature.sign()));
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
    }

    /** Encodes a date as UTCTime for the years 1950 to 2049, and otherwise as GeneralizedTime, as RFC 5280 requires. */
    private static byte[] date(Instant date) {
        ZonedDateTime utc = date.atZone(ZoneOffset.UTC);
        boolean twoDigitYear = utc.getYear() >= FIRST_SHORT_YEAR && utc.getYear() <= LAST_SHORT_YEAR;
        String text = DateTimeFormatter.ofPattern(twoDigitYear ? "yyMMddHHmmss'Z'" : "yyyyMMddHHmmss'Z'")
                .format(utc);
        return der(twoDigitYear ? SHORT_DATE : LONG_DATE, text.getBytes(StandardCharsets.US_ASCII));
    }

    /**
     * Encodes tag, length and content in DER. A length below 128 takes one byte. A larger length follows a byte that
     * holds 0x80 plus the number of length bytes: 300 becomes {@code 82 01 2C}.
     */
    private static byte[] der(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        ByteArrayOutputStream encoded = new ByteArrayOutputStream();
        encoded.write(tag);
        int length = content.size();
        if (length < 0x80) {
            encoded.write(length);
        } else {
            byte[] digits = BigInteger.valueOf(length).toByteArray();
            // Skip the sign byte that BigInteger may add.
            int skipped = digits[0] == 0 ? 1 : 0;
            encoded.write(0x80 | (digits.length - skipped));
            encoded.write(digits, skipped, digits.length - skipped);
        }
        encoded.writeBytes(content.toByteArray());
        return encoded.toByteArray();
    }
}
