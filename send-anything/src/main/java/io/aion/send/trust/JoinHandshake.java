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
 * @param ownKey this device's public key
 * @param ownName this device's name
 */
record JoinHandshake(String ownKey, String ownName, TrustedDevices devices) {

    private static final int MAC_BYTES = 32;
    /** The name prefix of a device that applies for {@link Admissions admission}. No valid name starts with it. */
    private static final String APPLICANT_PREFIX = "?";

    /** The keys and names that the MAC covers. */
    private record Transcript(String invitingKey, String joiningKey, String invitingName, String joiningName) {

        /** Computes the MAC. The role, "invites" or "joins", keeps one side from echoing the other side's proof. */
        byte[] computeProof(String secret, String role) {
            String message = String.join("\n", role, invitingKey, joiningKey, invitingName, joiningName);
            return Hmac.sha256(secret.getBytes(StandardCharsets.US_ASCII))
                    .doFinal(message.getBytes(StandardCharsets.UTF_8));
        }

        boolean isValidProof(byte[] proof, String secret, String role) {
            return MessageDigest.isEqual(proof, computeProof(secret, role));
        }
    }

    /**
     * Runs the inviting side. A refused device is told the reason.
     *
     * @return the joined device, or empty if it is waiting for admission
     * @throws DeviceRefusedException if the device may not join
     */
    Optional<TrustedDevice> runAsInviter(TlsSocket peer, Invitations invitations, Admissions admissions)
            throws IOException {
        DataInputStream in = new DataInputStream(peer.getInputStream());
        DataOutputStream out = new DataOutputStream(peer.getOutputStream());
        out.writeUTF(ownName);
        Transcript transcript = new Transcript(ownKey, peer.peerKey(), ownName, in.readUTF());
        byte[] proof = in.readNBytes(MAC_BYTES);
        try {
            if (transcript.joiningName().startsWith(APPLICANT_PREFIX)) {
                Optional<TrustedDevice> admitted = admissions.handleRequest(
                        transcript.joiningKey(),
                        transcript.joiningName().substring(1),
                        // Reduce "host/address:port" to the address.
                        peer.getRemoteSocketAddress().toString().replaceAll("^.*/|:\\d+$", ""),
                        secret -> transcript.isValidProof(proof, secret, "joins"));
                // The first string is the reason for a refusal, which is empty here. The second is the assigned name,
                // which is empty until an operator admits the device.
                out.writeUTF("");
                out.writeUTF(admitted.map(TrustedDevice::name).orElse(""));
                return admitted;
            }
            Optional<Invitation> invitation =
                    invitations.find(secret -> transcript.isValidProof(proof, secret, "joins"));
            if (invitation.isEmpty()) {
                throw new DeviceRefusedException(
                        "the join code is wrong, was already used, or is older than an hour; 'aionctl device invite' on '"
                                + ownName + "' prints a new one");
            }
            checkPeer(transcript.joiningName(), transcript.joiningKey());
            if (!invitations.consume(invitation.get())) {
                throw new DeviceRefusedException(
                        "the join code was just used by another device; 'aionctl device invite' prints a new code");
            }
            TrustedDevice joined = devices.trust(
                    transcript.joiningName(),
                    transcript.joiningKey(),
                    ownName,
                    invitation.get().allowedServices());
            // An empty string means no refusal.
            out.writeUTF("");
            out.write(transcript.computeProof(invitation.get().secret(), "invites"));
            return Optional.of(joined);
        } catch (IOException e) {
            out.writeUTF("'" + ownName + "' refuses: " + e.getMessage());
            throw e;
        }
    }

    /**
     * Runs the joining side, on which the operator has typed the code.
     *
     * @param allowedServices the microservices that the other device may send to
     * @throws IOException with a message for the operator, if joining fails
     */
    TrustedDevice runAsJoiner(TlsSocket peer, String secret, Set<String> allowedServices) throws IOException {
        DataInputStream in = new DataInputStream(peer.getInputStream());
        DataOutputStream out = new DataOutputStream(peer.getOutputStream());
        Transcript transcript = new Transcript(peer.peerKey(), ownKey, in.readUTF(), ownName);
        checkPeer(transcript.invitingName(), transcript.invitingKey());
        out.writeUTF(ownName);
        out.write(transcript.computeProof(secret, "joins"));
        String refusal = in.readUTF();
        if (!refusal.isEmpty()) {
            throw new DeviceRefusedException(refusal);
        }
        if (!transcript.isValidProof(in.readNBytes(MAC_BYTES), secret, "invites")) {
            throw new DeviceRefusedException(
                    "the device at that address does not know the code that you entered, so it is not the device that issued this join code. Check the address in the join code");
        }
        return devices.trust(transcript.invitingName(), transcript.invitingKey(), ownName, allowedServices);
    }

    /**
     * Runs the joining side with a shared invitation, which a master device has issued for many devices. The secret is
     * part of their common disk image, so it does not prove the master's identity. This device therefore verifies the
     * master by its key.
     *
     * @param masterFingerprint the fingerprint of the master's key, from the invitation code
     * @return the master, including the name that it has assigned to this device
     * @throws DeviceRefusedException if this device is refused, or is still waiting for admission
     */
    TrustedDevice runAsApplicant(TlsSocket peer, String secret, String masterFingerprint) throws IOException {
        if (!Admissions.fingerprint(peer.peerKey()).equals(masterFingerprint)) {
            throw new DeviceRefusedException(
                    "the device at the invitation's address did not issue the invitation (its key does not match). Check the address in the invitation");
        }
        DataInputStream in = new DataInputStream(peer.getInputStream());
        DataOutputStream out = new DataOutputStream(peer.getOutputStream());
        Transcript transcript = new Transcript(peer.peerKey(), ownKey, in.readUTF(), APPLICANT_PREFIX + ownName);
        out.writeUTF(transcript.joiningName());
        out.write(transcript.computeProof(secret, "joins"));
        String refusal = in.readUTF();
        if (!refusal.isEmpty()) {
            throw new DeviceRefusedException(refusal);
        }
        String assignedName = in.readUTF();
        if (assignedName.isEmpty()) {
            throw new DeviceRefusedException(
                    "this device is waiting for admission; run on '" + transcript.invitingName()
                            + "': aionctl device admit " + Admissions.fingerprint(ownKey) + " NAME");
        }
        return devices.trust(transcript.invitingName(), transcript.invitingKey(), assignedName, Set.of());
    }

    private void checkPeer(String peerName, String peerKey) throws DeviceRefusedException {
        if (peerKey.equals(ownKey)) {
            throw new DeviceRefusedException(
                    "a device cannot join itself or a copy of its AION_HOME; to turn the copy into a separate device,"
                            + " delete its folder AION_HOME/devices and start AION again");
        }
        if (peerName.equals(ownName)) {
            throw new DeviceRefusedException("both devices are called '" + ownName
                    + "'; set another deviceName in the services.yml of one of them");
        }
        String conflict = devices.nameConflict(peerName, peerKey);
        if (!conflict.isEmpty()) {
            throw new DeviceRefusedException(conflict);
        }
    }
}
