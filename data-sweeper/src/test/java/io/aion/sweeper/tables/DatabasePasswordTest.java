package io.aion.sweeper.tables;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.sweeper.rules.DatabaseSettings;
import io.aion.sweeper.rules.RulesFile;
import io.aion.sweeper.watch.DataPaths;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.concurrent.FutureTask;
import javax.crypto.Cipher;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks which servers receive the database password. A stub server speaks MySQL's connection phase up to the full
 * authentication of {@code caching_sha2_password}.
 */
@Timeout(120)
@Tag("more")
class DatabasePasswordTest {

    private static final String PLUGIN = "caching_sha2_password\0";
    private static final String NONCE = "abcdefghijklmnopqrst";
    /** CLIENT_LONG_PASSWORD, _CONNECT_WITH_DB, _PROTOCOL_41, _SECURE_CONNECTION and _PLUGIN_AUTH. */
    private static final int CAPABILITIES = 0x1 | 0x8 | 0x200 | 0x8000 | 0x80000;

    private static final char AUTH_SWITCH = 0xFE;
    private static final byte[] PERFORM_FULL_AUTHENTICATION = {1, 4};
    private static final byte[] REQUEST_PUBLIC_KEY = {2};

    private final KeyPair keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();

    /** The password that the server received (empty for none), and the error that the client reported. */
    private record Outcome(String password, String trouble) {}

    DatabasePasswordTest() throws GeneralSecurityException {}

    @Test
    void serverGetsNoPasswordUnlessItsPublicKeyIsConfigured(@TempDir Path home) throws Exception {
        Outcome outcome = connect(home, "");
        assertThat(outcome.password()).isEmpty();
        assertThat(outcome.trouble()).contains("public_key.pem", "publicKey: '${secret:");
    }

    @Test
    void serverWithTheConfiguredPublicKeyGetsThePassword(@TempDir Path home) throws Exception {
        // MySQL ends its public_key.pem with a NUL byte.
        Files.writeString(home.resolve("key"), pem() + "\0");
        assertThat(connect(home, ", publicKey: '${secret:key}'").password()).isEqualTo("tiger");
    }

    @Test
    void missingKeyFileIsReported(@TempDir Path home) throws Exception {
        Outcome outcome = connect(home, ", publicKey: '${secret:key}'");
        assertThat(outcome.password()).isEmpty();
        assertThat(outcome.trouble()).contains(home.resolve("key") + " can't be read");
    }

    /** Connects to the stub server with the password "tiger". {@code moreKeys} is appended to the database settings. */
    private Outcome connect(Path home, String moreKeys) throws Exception {
        Files.writeString(home.resolve("factory"), "tiger");
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            FutureTask<String> learned = new FutureTask<>(() -> serve(server));
            Thread.ofVirtual().start(learned);
            String file = "database: {host: 127.0.0.1, port: %d, name: a, user: b, password: '${secret:factory}'%s}"
                    .formatted(server.getLocalPort(), moreKeys);
            DatabaseSettings database = RulesFile.parse(file.getBytes(US_ASCII), Duration.ZERO)
                    .database()
                    .orElseThrow();
            String trouble = new IgnoreTableReader(home, new DataPaths(home))
                    .read(database)
                    .error();
            return new Outcome(learned.get(), trouble);
        }
    }

    /** Performs one handshake, and returns the password that the client sent, or an empty string. */
    private String serve(ServerSocket server) throws IOException, GeneralSecurityException {
        try (Socket client = server.accept()) {
            send(client, 0, greeting());
            receive(client);
            send(client, 2, (AUTH_SWITCH + PLUGIN + NONCE + "\0").getBytes(ISO_8859_1));
            receive(client);
            send(client, 4, PERFORM_FULL_AUTHENTICATION);
            byte[] answer = receive(client);
            if (Arrays.equals(answer, REQUEST_PUBLIC_KEY)) {
                send(client, 6, ("\1" + pem()).getBytes(US_ASCII));
                answer = receive(client);
            }
            return answer.length == 0 ? "" : decrypted(answer);
        }
    }

    /** Builds MySQL's initial handshake packet. */
    private static byte[] greeting() {
        ByteBuffer out = ByteBuffer.allocate(128).order(ByteOrder.LITTLE_ENDIAN);
        // Protocol version, server version, connection ID
        out.put((byte) 10).put("8.4.0\0".getBytes(US_ASCII)).putInt(1);
        out.put((NONCE.substring(0, 8) + "\0").getBytes(US_ASCII));
        // Low capability bits, character set (utf8mb4), status (autocommit), high capability bits
        out.putShort((short) CAPABILITIES).put((byte) 45).putShort((short) 2).putShort((short) (CAPABILITIES >> 16));
        out.put((byte) (NONCE.length() + 1)).put(new byte[10]);
        out.put((NONCE.substring(8) + "\0" + PLUGIN).getBytes(US_ASCII));
        return Arrays.copyOf(out.array(), out.position());
    }

    private String pem() {
        return "-----BEGIN PUBLIC KEY-----\n"
                + Base64.getMimeEncoder().encodeToString(keys.getPublic().getEncoded())
                + "\n-----END PUBLIC KEY-----\n";
    }

    private String decrypted(byte[] sent) throws GeneralSecurityException {
        Cipher rsa = Cipher.getInstance("RSA/ECB/OAEPWithSHA-1AndMGF1Padding");
        rsa.init(Cipher.DECRYPT_MODE, keys.getPrivate());
        byte[] password = rsa.doFinal(sent);
        for (int i = 0; i < password.length; i++) {
            password[i] ^= (byte) NONCE.charAt(i % NONCE.length());
        }
        return new String(password, 0, password.length - 1, US_ASCII);
    }

    private static void send(Socket client, int sequence, byte[] payload) throws IOException {
        ByteBuffer packet = ByteBuffer.allocate(4 + payload.length).order(ByteOrder.LITTLE_ENDIAN);
        client.getOutputStream()
                .write(packet.putInt(sequence << 24 | payload.length)
                        .put(payload)
                        .array());
    }

    /** Reads one packet. Returns an empty array if the client has closed the connection. */
    private static byte[] receive(Socket client) throws IOException {
        byte[] header = client.getInputStream().readNBytes(4);
        return header.length < 4
                ? new byte[0]
                : client.getInputStream()
                        .readNBytes(ByteBuffer.wrap(header)
                                        .order(ByteOrder.LITTLE_ENDIAN)
                                        .getInt()
                                & 0xFF_FFFF);
    }
}
