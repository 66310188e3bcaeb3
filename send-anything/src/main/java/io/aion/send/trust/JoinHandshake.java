package io.aion.send.trust;

import io.aion.send.protocol.DeviceRefusedException;
import io.aion.send.trust.Invitations.Invitation;
import io.aion.spring.Hmac;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.Set;

/**
 * The handshake by which two devices come to trust each other. One device has issued an invitation code, and the other
 * joins with it.
 *
 * <p>First, TLS authenticates both public keys. Each side then proves that it knows the code's secret, by sending a MAC
 * over both keys and both names. A man in the middle has different keys, and so cannot reuse a proof.
 *
 * @param key this device's public key
 * @param name this device's name
 */
record JoinHandshake(String key, String name, TrustedDevices devices) {

    private static final int MAC_BYTES = 32;
    /** The name prefix of a device that applies for {@link Admissions admission}. No valid name starts with it. */
    private static final String APPLICANT = "?";

    /** The keys and names that the MAC covers. */
    private record Transcript(String invitingKey, String joiningKey, String invitingName, String joiningName) {

        byte[] proof(String secret, String role) {
            String signed = String.join("\n", role, invitingKey, joiningKey, invitingName, joiningName);
            return Hmac.sha256(secret.getBytes(StandardCharsets.US_ASCII))
                    .doFinal(signed.getBytes(StandardCharsets.UTF_8));
        }

        boolean verifies(byte[] proof, String secret, String role) {
            return MessageDigest.isEqual(proof, proof(secret, role));
        }
    }

    /**
     * Runs the inviting side. A refused device is told the reason.
     *
     * @return the joined device, or empty if it is waiting for admission
     * @throws DeviceRefusedException if the device may not join
     */
    Optional<TrustedDevice> asInviter(TlsSocket peer, Invitations invitations, Admissions admissions)
            throws IOException {
        DataInputStream in = new DataInputStream(peer.getInputStream());
        DataOutputStream out = new DataOutputStream(peer.getOutputStream());
        out.writeUTF(name);
        Transcript transcript = new Transcript(key, peer.peerKey(), name, in.readUTF());
        byte[] proof = in.readNBytes(MAC_BYTES);
        try {
            if (transcript.joiningName().startsWith(APPLICANT)) {
                Optional<TrustedDevice> admitted = admissions.handleRequest(
                        transcript.joiningKey(),
                        transcript.joiningName().substring(1),
                        // Reduce "host/address:port" to the address.
                        peer.getRemoteSocketAddress().toString().replaceAll("^.*/|:\\d+$", ""),
                        secret -> transcript.verifies(proof, secret, "joins"));
                // The first string is the reason for a refusal, which is empty here. The second is the assigned name,
                // which is empty until an operator admits the device.
                out.writeUTF("");
                out.writeUTF(admitted.map(TrustedDevice::name).orElse(""));
                return admitted;
            }
            Optional<Invitation> invitation = invitations.find(secret -> transcript.verifies(proof, secret, "joins"));
            if (invitation.isEmpty()) {
                throw new DeviceRefusedException(
                        "the code is wrong, was used, or is older than an hour; 'aionctl device invite' on '" + name
                                + "' prints a new one");
            }
            checkPeer(transcript.joiningName(), transcript.joiningKey());
            if (!invitations.consume(invitation.get())) {
                throw new DeviceRefusedException("the code was just used by another device");
            }
            TrustedDevice joined = devices.trust(
                    transcript.joiningName(),
                    transcript.joiningKey(),
                    name,
                    invitation.get().allowed());
            // An empty string means no refusal.
            out.writeUTF("");
            out.write(transcript.proof(invitation.get().letters(), "invites"));
            return Optional.of(joined);
        } catch (IOException e) {
            out.writeUTF("'" + name + "' refuses: " + e.getMessage());
            throw e;
        }
    }

    /**
     * Runs the joining side, on which the operator has typed the code.
     *
     * @param allowed the microservices that the other device may send to
     * @throws IOException with a message for the operator, if joining fails
     */
    TrustedDevice asJoiner(TlsSocket peer, String secret, Set<String> allowed) throws IOException {
        DataInputStream in = new DataInputStream(peer.getInputStream());
        DataOutputStream out = new DataOutputStream(peer.getOutputStream());
        Transcript transcript = new Transcript(peer.peerKey(), key, in.readUTF(), name);
        checkPeer(transcript.invitingName(), transcript.invitingKey());
        out.writeUTF(name);
        out.write(transcript.proof(secret, "joins"));
        String refusal = in.readUTF();
        if (!refusal.isEmpty()) {
            throw new DeviceRefusedException(refusal);
        }
        if (!transcript.verifies(in.readNBytes(MAC_BYTES), secret, "invites")) {
            throw new DeviceRefusedException(
                    "what answers there does not know the code: it is another device than the one that has printed it");
        }
        return devices.trust(transcript.invitingName(), transcript.invitingKey(), name, allowed);
    }

    /**
     * Runs the joining side with a shared invitation, which is for many devices. Anyone with their disk image knows the
     * secret, so this device verifies the inviting device (the master) by its key instead.
     *
     * @param masterId the fingerprint of the master's key, from the invitation code
     * @return the master, including the name that it has assigned to this device
     * @throws DeviceRefusedException if this device is refused, or is still waiting for admission
     */
    TrustedDevice asApplicant(TlsSocket peer, String secret, String masterId) throws IOException {
        if (!Admissions.id(peer.peerKey()).equals(masterId)) {
            throw new DeviceRefusedException("another device answers than the one that made the invitation");
        }
        DataInputStream in = new DataInputStream(peer.getInputStream());
        DataOutputStream out = new DataOutputStream(peer.getOutputStream());
        Transcript transcript = new Transcript(peer.peerKey(), key, in.readUTF(), APPLICANT + name);
        out.writeUTF(transcript.joiningName());
        out.write(transcript.proof(secret, "joins"));
        String refusal = in.readUTF();
        if (!refusal.isEmpty()) {
            throw new DeviceRefusedException(refusal);
        }
        String assignedName = in.readUTF();
        if (assignedName.isEmpty()) {
            throw new DeviceRefusedException("it waits until somebody runs on '" + transcript.invitingName()
                    + "': aionctl device admit " + Admissions.id(key) + " NAME");
        }
        return devices.trust(transcript.invitingName(), transcript.invitingKey(), assignedName, Set.of());
    }

    private void checkPeer(String otherName, String otherKey) throws DeviceRefusedException {
        if (otherKey.equals(key)) {
            throw new DeviceRefusedException(
                    "this is the device itself, or a copy of its AION_HOME; a copy becomes a device of its own if you"
                            + " delete the folder devices in its AION_HOME and start AION again");
        }
        if (otherName.equals(name)) {
            throw new DeviceRefusedException(
                    "both devices are called '" + name + "'; set another deviceName in services.yml of one");
        }
        String conflict = devices.conflict(otherName, otherKey);
        if (!conflict.isEmpty()) {
            throw new DeviceRefusedException(conflict);
        }
    }
}
