package io.aion.send.trust;

import io.aion.fleet.workers.JoinedDevices;
import io.aion.send.plan.Permits;
import io.aion.services.Device;
import io.aion.spring.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the devices that this one trusts: those that have joined it with an invitation code, and those whose
 * {@code publicKey} is in services.yml.
 *
 * <p>The joined devices are stored in a file. It has a format line, and then one tab-separated line per device: its
 * name, its key, the name by which it knows this device, the last-seen time, and the allowed microservices. The file is
 * replaced atomically, so it survives a power cut.
 *
 * <p>A master remembers the keys that it has removed, and sends them to its workers. A worker ignores these keys in its
 * services.yml, which a hold or a roll-out may keep unchanged for days.
 */
public final class TrustedDevices implements JoinedDevices {

    private static final Logger LOG = LoggerFactory.getLogger(TrustedDevices.class);
    private static final String FORMAT_LINE = "AION-DEVICES 1";
    private static final String NEVER_SEEN = "-";
    /** Equals the device limit of services.yml. */
    private static final int MAX_DEVICES = 1_000;
    /**
     * The interval at which last-seen times are written, to limit flash wear. They are written at once if a device
     * appears for the first time, or after a longer absence than this.
     */
    private static final Duration LAST_SEEN_RESOLUTION = Duration.ofHours(1);

    private final AtomicFile file;
    private final KeyList removedKeys;
    private final KeyList revokedByMaster;
    private final Clock clock;
    /** Why the file is unreadable, or an empty string. An unreadable file is never overwritten. */
    private final String loadError;

    private volatile Map<String, TrustedDevice> joinedDevices;
    private volatile Permits permits;
    private Instant lastWrite = Instant.EPOCH;

    /** The entries under {@code devices} in services.yml. */
    private Collection<Device> configuredDevices = List.of();

    /**
     * The devices that have a {@code publicKey} in services.yml, by name. A joined device with the same name takes
     * precedence.
     */
    private volatile Map<String, TrustedDevice> configuredWithKey = Map.of();

    /** Loads the file if it exists. If it is corrupt, logs an error and trusts none of its devices. */
    TrustedDevices(Path file, Clock clock) {
        this.file = AtomicFile.secret(file);
        removedKeys = new KeyList(file.resolveSibling("removed"));
        revokedByMaster = new KeyList(file.resolveSibling("revoked"));
        this.clock = clock;
        Map<String, TrustedDevice> loaded = Map.of();
        String error = "";
        try {
            loaded = parse(Files.readAllLines(file));
        } catch (NoSuchFileException e) {
            LOG.debug("no other device is trusted yet");
        } catch (IOException | IllegalArgumentException | DateTimeException | IndexOutOfBoundsException e) {
            error = "the list of trusted devices in " + file + " can't be read (" + e.getMessage()
                    + "); restore the file, or delete it and pair all devices again with 'aionctl device invite'. Then start AION again";
            LOG.error("no other device is trusted: {}", error);
        }
        loadError = error;
        joinedDevices = loaded;
        permits = computePermits();
    }

    private static Map<String, TrustedDevice> parse(List<String> lines) {
        if (lines.isEmpty() || !lines.getFirst().equals(FORMAT_LINE)) {
            throw new IllegalArgumentException("the file does not begin with '" + FORMAT_LINE + "'");
        }
        Map<String, TrustedDevice> parsed = new TreeMap<>();
        for (String line : lines.subList(1, lines.size())) {
            List<String> fields = List.of(line.split("\t"));
            Set<String> allowed = Set.copyOf(fields.subList(4, fields.size()));
            TrustedDevice device = new TrustedDevice(
                    fields.get(0),
                    fields.get(1),
                    fields.get(2),
                    allowed,
                    fields.get(3).equals(NEVER_SEEN) ? null : Instant.parse(fields.get(3)));
            parsed.put(device.name(), device);
        }
        return parsed;
    }

    private Permits computePermits() {
        Map<String, Set<String>> allowed = new HashMap<>();
        joinedDevices.forEach((name, device) -> allowed.put(name, new HashSet<>(device.allowedServices())));
        configuredDevices.stream()
                .filter(device -> findByName(device.name()).isPresent())
                .forEach(device -> allowed.computeIfAbsent(device.name(), _ -> new HashSet<>())
                        .addAll(device.allow()));
        return new Permits(allowed, false);
    }

    /** Replaces the {@code publicKey} and {@code allow} settings that come from services.yml. */
    synchronized void configure(Collection<Device> entries, String ownName) {
        configuredDevices = entries;
        configuredWithKey = entries.stream()
                .filter(device -> !device.publicKey().isEmpty())
                .collect(Collectors.toUnmodifiableMap(
                        Device::name,
                        device -> new TrustedDevice(device.name(), device.publicKey(), ownName, Set.of(), null)));
        permits = computePermits();
    }

    /** Replaces the keys that this device's master has revoked. Returns those that are not trusted here any more. */
    synchronized List<String> applyRevocations(List<String> keys) {
        revokedByMaster.replace(keys);
        permits = computePermits();
        return untrusted(keys);
    }

    @Override
    public List<String> revokedKeys() {
        return untrusted(removedKeys.keys());
    }

    private List<String> untrusted(List<String> keys) {
        Set<String> trustedKeys = trustedDevices().map(TrustedDevice::key).collect(Collectors.toSet());
        return keys.stream().filter(key -> !trustedKeys.contains(key)).toList();
    }

    @Override
    public Map<String, String> publicKeys() {
        return joinedDevices().stream().collect(Collectors.toMap(TrustedDevice::name, TrustedDevice::key));
    }

    @Override
    public Optional<String> publicKeyOf(String device) {
        return findByName(device).map(TrustedDevice::key);
    }

    @Override
    public String loadError() {
        return loadError;
    }

    /** Returns the joined devices, sorted by name. */
    public Collection<TrustedDevice> joinedDevices() {
        return joinedDevices.values();
    }

    /** Returns the trusted device with this name. */
    public Optional<TrustedDevice> findByName(String name) {
        return Optional.ofNullable(joinedDevices.get(name))
                .or(() -> Optional.ofNullable(configuredWithKey.get(name))
                        .filter(device -> !revokedByMaster.keys().contains(device.key())));
    }

    /** Returns the trusted device with this public key. */
    Optional<TrustedDevice> findByKey(String key) {
        return trustedDevices().filter(device -> device.key().equals(key)).findFirst();
    }

    private Stream<TrustedDevice> trustedDevices() {
        return Stream.concat(joinedDevices.keySet().stream(), configuredWithKey.keySet().stream())
                .flatMap(name -> findByName(name).stream());
    }

    /** Returns the permissions of the trusted devices. Other devices have none. */
    public Permits permits() {
        return permits;
    }

    /** Returns why a device cannot join under the name, or an empty string if it can. */
    String nameConflict(String name, String key) {
        if (!TrustedDevice.isValidName(name)) {
            return "'" + name + "' is not a valid device name; set another deviceName in that device's services.yml";
        }
        return findByName(name)
                        .map(TrustedDevice::key)
                        .filter(knownKey -> !knownKey.equals(key))
                        .isPresent()
                ? "another device called '" + name
                        + "' has already joined. If the new device replaces it, run 'aionctl device remove " + name
                        + "' first; otherwise give one of them another deviceName"
                : "";
    }

    /**
     * Trusts a device. If its key is already trusted, the device is renamed and keeps its permissions.
     *
     * @param knownAs the name by which that device knows this one
     * @param allowed additional microservices that the device may send to
     */
    public synchronized TrustedDevice trust(String name, String key, String knownAs, Set<String> allowed)
            throws IOException {
        Map<String, TrustedDevice> updated = new TreeMap<>(joinedDevices);
        Set<String> mergedServices = new HashSet<>(allowed);
        Optional<TrustedDevice> existing = findByKey(key);
        existing.ifPresent(previous -> {
            mergedServices.addAll(previous.allowedServices());
            updated.remove(previous.name());
        });
        if (updated.size() >= MAX_DEVICES) {
            throw new IOException("a device can join (pair with) at most " + MAX_DEVICES + " other devices");
        }
        TrustedDevice device = new TrustedDevice(
                name,
                key,
                knownAs,
                mergedServices,
                existing.map(TrustedDevice::lastSeen).orElse(null));
        updated.put(name, device);
        saveAndApply(updated);
        return device;
    }

    /**
     * Changes the microservices that a device may send to.
     *
     * @param replaceExisting whether to replace the permissions instead of adding to them
     * @return empty if no such device has joined
     */
    public synchronized Optional<TrustedDevice> allow(String name, Set<String> services, boolean replaceExisting)
            throws IOException {
        TrustedDevice existing = joinedDevices.get(name);
        if (existing == null) {
            return Optional.empty();
        }
        Set<String> mergedServices = new HashSet<>(services);
        if (!replaceExisting) {
            mergedServices.addAll(existing.allowedServices());
        }
        TrustedDevice device = existing.withAllowedServices(mergedServices);
        Map<String, TrustedDevice> updated = new TreeMap<>(joinedDevices);
        updated.put(name, device);
        saveAndApply(updated);
        return Optional.of(device);
    }

    /** Removes a joined device, and returns whether there was one. A key in services.yml stays trusted. */
    synchronized boolean remove(String name) throws IOException {
        Map<String, TrustedDevice> updated = new TreeMap<>(joinedDevices);
        TrustedDevice removed = updated.remove(name);
        if (removed == null) {
            return false;
        }
        removedKeys.replace(Stream.concat(Stream.of(removed.key()), removedKeys.keys().stream())
                .distinct()
                .limit(MAX_DEVICES)
                .toList());
        saveAndApply(updated);
        return true;
    }

    /** Updates a device's last-seen time. */
    synchronized void markSeen(String name) {
        TrustedDevice existing = joinedDevices.get(name);
        if (existing == null) {
            return;
        }
        Instant now = clock.instant();
        Map<String, TrustedDevice> updated = new TreeMap<>(joinedDevices);
        updated.put(name, existing.withLastSeen(now));
        Instant lastSeen = existing.lastSeen();
        // Save if the device was never seen before, or if its last-seen time or the last write is too old.
        boolean shouldSave = lastSeen == null
                || Stream.of(lastSeen, lastWrite)
                        .anyMatch(time -> Duration.between(time, now).abs().compareTo(LAST_SEEN_RESOLUTION) > 0);
        joinedDevices = updated;
        if (shouldSave) {
            saveLastSeen();
        }
    }

    /** Writes the last-seen times to the file. */
    synchronized void saveLastSeen() {
        lastWrite = clock.instant();
        try {
            if (!joinedDevices.isEmpty()) {
                write(joinedDevices);
            }
        } catch (IOException e) {
            LOG.warn("could not write the last-seen times of other devices to {}: {}", file, e.toString());
        }
    }

    private void saveAndApply(Map<String, TrustedDevice> updated) throws IOException {
        if (!loadError.isEmpty()) {
            throw new IOException(loadError);
        }
        write(updated);
        joinedDevices = updated;
        permits = computePermits();
    }

    private void write(Map<String, TrustedDevice> devicesToWrite) throws IOException {
        List<String> lines = new ArrayList<>(List.of(FORMAT_LINE));
        for (TrustedDevice device : devicesToWrite.values()) {
            Instant lastSeen = device.lastSeen();
            List<String> fields = new ArrayList<>(List.of(
                    device.name(),
                    device.key(),
                    device.knownAs(),
                    lastSeen == null ? NEVER_SEEN : lastSeen.toString()));
            fields.addAll(device.allowedServices());
            lines.add(String.join("\t", fields));
        }
        file.write(String.join("\n", lines) + "\n");
    }
}
