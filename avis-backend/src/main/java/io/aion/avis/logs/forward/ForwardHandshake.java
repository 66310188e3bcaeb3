package io.aion.avis.logs.forward;

import io.aion.programs.ContentHash;
import io.aion.spring.RandomText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePacker;
import org.msgpack.core.MessageUnpacker;
import org.msgpack.value.ValueType;

/**
 * Performs the server's side of the handshake (HELO, PING, PONG) in Fluentd's forward protocol, over which senders
 * deliver logs. Both sides prove that they know the shared key.
 */
final class ForwardHandshake {

    private static final int RANDOM_BYTES = 16;
    private static final int PING_PART_COUNT = 6;
    private static final int MAX_PART_BYTES = 1_024;
    private static final String SERVER_NAME = "aion";
    /** A second name, because Fluentd rejects a server whose name equals the sender's {@code self_hostname}. */
    private static final String ALTERNATE_SERVER_NAME = "aion-logs";

    private final ForwardSettings settings;
    private final byte[] nonce = randomHex();
    private final byte[] salt = randomHex();

    ForwardHandshake(ForwardSettings settings) {
        this.settings = settings;
    }

    private static byte[] randomHex() {

        // Hex-encode the bytes, because some senders treat them as text.
        return RandomText.hex(RANDOM_BYTES).getBytes(StandardCharsets.US_ASCII);
    }

    /** Runs the handshake. Returns the reason for rejecting the sender, or an empty string on success. */
    String authenticate(MessageUnpacker in, OutputStream out) throws IOException {
        send(out, packer -> {
            packer.packArrayHeader(2).packString("HELO").packMapHeader(3);
            packBinary(packer.packString("nonce"), nonce);
            packBinary(packer.packString("auth"), settings.passwordsByUser().isEmpty() ? new byte[0] : salt);
            packer.packString("keepalive").packBoolean(true);
        });
        if (in.getNextFormat().getValueType() != ValueType.ARRAY || in.unpackArrayHeader() != PING_PART_COUNT) {
            return "the log sender did not send the handshake's PING message. Configure the shared key on the sender.";
        }
        // The parts: 0 "PING", 1 the sender's host name, 2 its salt, 3 the key's digest, 4 the user name, 5 the
        // password's digest.
        byte[][] ping = new byte[PING_PART_COUNT][];
        for (int i = 0; i < PING_PART_COUNT; i++) {
            ping[i] = readPart(in);
        }
        byte[] key = settings.sharedKey().getBytes(StandardCharsets.UTF_8);
        String rejectionReason = "";
        if (!constantTimeEquals(ping[3], digest(ping[2], ping[1], nonce, key))) {
            rejectionReason = "shared_key mismatch";
        } else if (!settings.passwordsByUser().isEmpty() && !isValidUser(ping[4], ping[5])) {
            rejectionReason = "username/password mismatch";
        }
        String finalReason = rejectionReason;
        String name =
                new String(ping[1], StandardCharsets.UTF_8).equals(SERVER_NAME) ? ALTERNATE_SERVER_NAME : SERVER_NAME;
        byte[] serverName = name.getBytes(StandardCharsets.UTF_8);
        send(
                out,
                packer -> packer.packArrayHeader(5)
                        .packString("PONG")
                        .packBoolean(finalReason.isEmpty())
                        .packString(finalReason)
                        .packString(finalReason.isEmpty() ? name : "")
                        .packString(finalReason.isEmpty() ? digest(ping[2], serverName, nonce, key) : ""));
        return rejectionReason;
    }

    private boolean isValidUser(byte[] user, byte[] passwordDigest) {
        String name = new String(user, StandardCharsets.UTF_8);
        Map<String, String> users = settings.passwordsByUser();
        // Do the same work for an unknown user, so that timing does not reveal which names exist.
        byte[] password = users.getOrDefault(name, "").getBytes(StandardCharsets.UTF_8);
        return constantTimeEquals(passwordDigest, digest(salt, user, password)) & users.containsKey(name);
    }

    private static boolean constantTimeEquals(byte[] actual, String expected) {
        return MessageDigest.isEqual(actual, expected.getBytes(StandardCharsets.US_ASCII));
    }

    private static String digest(byte[]... parts) {
        MessageDigest digest = ContentHash.newDigest("SHA-512");
        for (byte[] part : parts) {
            digest.update(part);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private static byte[] readPart(MessageUnpacker in) throws IOException {
        ValueType type = in.getNextFormat().getValueType();
        if (type != ValueType.STRING && type != ValueType.BINARY) {
            in.skipValue();
            return new byte[0];
        }
        int length = type == ValueType.STRING ? in.unpackRawStringHeader() : in.unpackBinaryHeader();
        if (length > MAX_PART_BYTES) {
            throw new IOException(
                    "a field of the log sender's handshake (PING) message is too long (" + length + " bytes)");
        }
        return in.readPayload(length);
    }

    private interface PackAction {
        void pack(MessagePacker packer) throws IOException;
    }

    private static void send(OutputStream out, PackAction action) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (MessagePacker packer = MessagePack.newDefaultPacker(bytes)) {
            action.pack(packer);
        }
        out.write(bytes.toByteArray());
        out.flush();
    }

    private static void packBinary(MessagePacker packer, byte[] bytes) throws IOException {
        packer.packBinaryHeader(bytes.length).writePayload(bytes);
    }
}
