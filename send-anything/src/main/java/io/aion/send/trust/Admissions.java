package io.aion.send.trust;

import io.aion.programs.ContentHash;
import io.aion.send.protocol.DeviceRefusedException;
import io.aion.spring.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Lets many devices join a master (the device that manages them) with one shared invitation.
 *
 * <p>The invitation's secret is part of the devices' disk image, and may leak. An operator must therefore also admit
 * each device that applies. An admitted device joins on its next request. Only the invitation is stored on disk:
 * applicants retry periodically, so they reappear after a restart.
 */
public final class Admissions {

    private static final int MAX_APPLICANTS = 500;
    private static final int MAX_DEVICES = 10_000;
    private static final int MAX_VALIDITY_DAYS = 730;

    /**
     * A device that is waiting for admission.
     *
     * @param id a fingerprint of its key, which the device also writes to its own log
     * @param host the device name that it reports for itself
     * @param address the address from which its request came
     * @param asked the time of its last request to join
     * @param name the name under which an operator has admitted it; empty until then
     */
    public record Applicant(String id, String host, String address, Instant asked, String name) {}

    /**
     * The invitation as it is stored in JSON.
     *
     * @param letters the secret, a string of random letters and digits
     * @param until the expiry time
     * @param left the remaining number of devices that may join
     */
    private record Invitation(String letters, Instant until, int left) {}

    private final AtomicFile file;
    private final TrustedDevices devices;
    private final Supplier<String> ownName;
    private final Clock clock;
    /** The applicants by public key, in the order of their last request. */
    private final LinkedHashMap<String, Applicant> applicantsByKey = new LinkedHashMap<>();

    Admissions(Path path, TrustedDevices devices, Supplier<String> ownName, Clock clock) {
        file = AtomicFile.secret(path);
        this.devices = devices;
        this.ownName = ownName;
        this.clock = clock;
    }

    /** Replaces the invitation, and returns its secret. */
    synchronized String invite(int maxDevices, int validityDays) throws IOException {
        if (maxDevices < 0 || maxDevices > MAX_DEVICES || validityDays < 1 || validityDays > MAX_VALIDITY_DAYS) {
            throw new IllegalArgumentException("an invitation must allow 0 to " + MAX_DEVICES
                    + " devices and be valid for 1 to " + MAX_VALIDITY_DAYS + " days");
        }
        Invitation invitation =
                new Invitation(JoinCode.newSecret(), clock.instant().plus(Duration.ofDays(validityDays)), maxDevices);
        file.writeJson(invitation);
        applicantsByKey.clear();
        return invitation.letters();
    }

    /** Returns whether there is an invitation that is neither expired nor used up. */
    public synchronized boolean hasValidInvitation() {
        return readInvitation()
                .filter(stored -> stored.left() > 0 && clock.instant().isBefore(stored.until()))
                .isPresent();
    }

    /** Returns the devices that have applied but not yet joined. */
    public synchronized List<Applicant> applicants() {
        return List.copyOf(applicantsByKey.values());
    }

    /**
     * Admits a device, which joins under the name on its next request.
     *
     * @throws IllegalArgumentException if no such device is waiting, or the name is invalid or taken
     */
    public synchronized void admit(String id, String name) {
        Map.Entry<String, Applicant> entry = applicantsByKey.entrySet().stream()
                .filter(candidate -> candidate.getValue().id().equalsIgnoreCase(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no device '" + id
                        + "' is waiting for admission; 'aionctl device admit' lists the waiting devices"));
        Applicant applicant = entry.getValue();
        if (!TrustedDevice.isValidName(name)
                || name.equals(ownName.get())
                || devices.findByName(name).isPresent()
                || applicants().stream()
                        .anyMatch(other ->
                                !other.equals(applicant) && other.name().equals(name))) {
            throw new IllegalArgumentException(
                    "'" + name
                            + "' is already in use, or is not a valid device name. Choose another name, using only letters, digits and '-'");
        }
        entry.setValue(new Applicant(applicant.id(), applicant.host(), applicant.address(), applicant.asked(), name));
    }

    /**
     * Handles a request from an applicant.
     *
     * @param knowsSecret tests whether the device has proved that it knows the given secret
     * @return the device if it has joined, or empty while it is waiting
     */
    synchronized Optional<TrustedDevice> handleRequest(
            String publicKey, String host, String address, Predicate<String> knowsSecret) throws IOException {
        if (devices.findByKey(publicKey).isPresent()) {
            return devices.findByKey(publicKey); // The device missed the previous answer.
        }
        Invitation invitation = readInvitation()
                .filter(stored ->
                        hasValidInvitation() && knowsSecret.test(stored.letters()) && TrustedDevice.isValidName(host))
                .orElseThrow(
                        () -> new DeviceRefusedException(
                                "the invitation to join the master is wrong, replaced, used up or expired; create a new invitation on the master"));
        // An applicant has a name once an operator has admitted it. The applicant joins if that name is still free.
        if (applicantsByKey.remove(publicKey) instanceof Applicant applicant
                && !applicant.name().isEmpty()
                && devices.findByName(applicant.name()).isEmpty()) {
            file.writeJson(new Invitation(invitation.letters(), invitation.until(), invitation.left() - 1));
            return Optional.of(devices.trust(applicant.name(), publicKey, ownName.get(), Set.of()));
        }
        applicantsByKey.put(
                publicKey,
                new Applicant(
                        fingerprint(publicKey), host, address, clock.instant().truncatedTo(ChronoUnit.SECONDS), ""));
        if (applicantsByKey.size() > MAX_APPLICANTS) {
            applicantsByKey.pollFirstEntry();
        }
        return Optional.empty();
    }

    /** Returns the 80-bit fingerprint of a key, as 20 hexadecimal digits. */
    static String fingerprint(String key) {
        return ContentHash.of(key.getBytes(StandardCharsets.US_ASCII)).substring(0, 20);
    }

    private Optional<Invitation> readInvitation() {
        return file.readJsonIfValid(Invitation.class);
    }
}
