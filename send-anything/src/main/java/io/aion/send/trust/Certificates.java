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

    private static final int SEQUENCE_TAG = 0x30;
    private static final int INTEGER_TAG = 2;
    private static final int BIT_STRING_TAG = 3;
    private static final int VERSION_TAG = 0xA0;
    private static final int UTC_TIME_TAG = 0x17;
    private static final int GENERALIZED_TIME_TAG = 0x18;
    private static final int MIN_UTC_TIME_YEAR = 1950;
    private static final int MAX_UTC_TIME_YEAR = 2049;
    private static final int SERIAL_BITS = 64;
    /** The DER encoding of the algorithm identifier ecdsa-with-SHA256, OID 1.2.840.10045.4.3.2. */
    private static final byte[] SIGNATURE_ALGORITHM =
            der(SEQUENCE_TAG, new byte[] {6, 8, 0x2A, (byte) 0x86, 0x48, (byte) 0xCE, 0x3D, 4, 3, 2});

    private static final byte[] SUBJECT_NAME = new X500Principal("CN=AION device").getEncoded();

    private Certificates() {}

    /** Creates a self-signed certificate for an elliptic-curve key pair. */
    static X509Certificate selfSigned(PublicKey publicKey, PrivateKey privateKey, Instant notBefore, Instant notAfter)
            throws GeneralSecurityException {
        // The fields are: version (2 means v3), serial number, algorithm, issuer, validity, subject and public key.
        byte[] toBeSigned = der(
                SEQUENCE_TAG,
                der(VERSION_TAG, der(INTEGER_TAG, new byte[] {2})),
                der(INTEGER_TAG, new BigInteger(SERIAL_BITS, new SecureRandom()).toByteArray()),
                SIGNATURE_ALGORITHM,
                SUBJECT_NAME,
                der(SEQUENCE_TAG, encodeDate(notBefore), encodeDate(notAfter)),
                SUBJECT_NAME,
                publicKey.getEncoded());
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(privateKey);
        signature.update(toBeSigned);
        // A bit string starts with its number of unused bits, here 0.
        byte[] encoded =
                der(SEQUENCE_TAG, toBeSigned, SIGNATURE_ALGORITHM, der(BIT_STRING_TAG, new byte[1], signature.sign()));
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
    }

    /** Encodes a date as UTCTime for the years 1950 to 2049, and otherwise as GeneralizedTime, as RFC 5280 requires. */
    private static byte[] encodeDate(Instant date) {
        ZonedDateTime utc = date.atZone(ZoneOffset.UTC);
        boolean hasTwoDigitYear = utc.getYear() >= MIN_UTC_TIME_YEAR && utc.getYear() <= MAX_UTC_TIME_YEAR;
        String text = DateTimeFormatter.ofPattern(hasTwoDigitYear ? "yyMMddHHmmss'Z'" : "yyyyMMddHHmmss'Z'")
                .format(utc);
        return der(hasTwoDigitYear ? UTC_TIME_TAG : GENERALIZED_TIME_TAG, text.getBytes(StandardCharsets.US_ASCII));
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
            byte[] lengthBytes = BigInteger.valueOf(length).toByteArray();
            // Skip the sign byte that BigInteger may add.
            int signBytes = lengthBytes[0] == 0 ? 1 : 0;
            encoded.write(0x80 | (lengthBytes.length - signBytes));
            encoded.write(lengthBytes, signBytes, lengthBytes.length - signBytes);
        }
        encoded.writeBytes(content.toByteArray());
        return encoded.toByteArray();
    }
}
