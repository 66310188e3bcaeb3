package io.aion.send.trust;

import io.aion.spring.CreateOnceFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;

/** The key pair that identifies this device to other devices. */
public final class DeviceKey {

    static final String ALGORITHM = "EC";

    private static final String FORMAT_LINE = "AION-KEY 1";
    /** Every TLS library supports this curve. */
    private static final String CURVE = "secp256r1";

    private final PrivateKey privateKey;
    private final PublicKey publicKey;

    private DeviceKey(PrivateKey privateKey, PublicKey publicKey) {
        this.privateKey = privateKey;
        this.publicKey = publicKey;
    }

    /**
     * Loads the key from the folder. The first call creates the key file, readable only by its owner.
     *
     * @throws IOException with a message for the operator, if the key cannot be created or read
     */
    public static DeviceKey loadOrCreate(Path folder) throws IOException {
        Path file = folder.resolve("key");
        try {
            Files.createDirectories(folder);
            byte[] content = Files.exists(file)
                    ? Files.readAllBytes(file)
                    : CreateOnceFile.readOrCreate(file, generateKeyFileContent());
            return parse(new String(content, StandardCharsets.US_ASCII).lines().toList());
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(
                    "the key of this device in " + file + " is damaged; restore the file, or delete " + folder
                            + " and pair all devices again with 'aionctl device invite'",
                    e);
        } catch (IOException e) {
            throw new IOException(
                    "the key of this device can't be created or read; the user that runs AION must own " + folder + " ("
                            + e + ")",
                    e);
        }
    }

    static KeyPair generatePair() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(ALGORITHM);
        generator.initialize(new ECGenParameterSpec(CURVE));
        return generator.generateKeyPair();
    }

    /**
     * Generates the content of a key file. It includes the public key, which Java cannot derive from the private key.
     */
    private static byte[] generateKeyFileContent() throws GeneralSecurityException {
        KeyPair pair = generatePair();
        return String.join(
                        "\n",
                        FORMAT_LINE,
                        base64(pair.getPrivate().getEncoded()),
                        encodedPublicKey(pair.getPublic()),
                        "")
                .getBytes(StandardCharsets.US_ASCII);
    }

    private static DeviceKey parse(List<String> lines) throws GeneralSecurityException {
        if (lines.size() != 3 || !lines.getFirst().equals(FORMAT_LINE)) {
            throw new IllegalArgumentException("not " + FORMAT_LINE);
        }
        KeyFactory factory = KeyFactory.getInstance(ALGORITHM);
        return new DeviceKey(
                factory.generatePrivate(
                        new PKCS8EncodedKeySpec(Base64.getDecoder().decode(lines.get(1)))),
                factory.generatePublic(
                        new X509EncodedKeySpec(Base64.getDecoder().decode(lines.get(2)))));
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    /** Encodes a public key in Base64, the form in which other devices store it. */
    static String encodedPublicKey(PublicKey key) {
        return base64(key.getEncoded());
    }

    /** Returns this device's public key in Base64. */
    public String encodedPublicKey() {
        return encodedPublicKey(publicKey);
    }

    PublicKey publicKey() {
        return publicKey;
    }

    PrivateKey privateKey() {
        return privateKey;
    }
}
