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
 */
public final class TrustedDevices implements JoinedDevices {

    private static final Logger LOG = LoggerFactory.getLogger(TrustedDevices.class);
    private static final String FORMAT = "AION-DEVICES 1";
    private static final String NEVER = "-";
    /** Equals the device limit of services.yml. */
    private static final int MAX_DEVICES = 1_000;
    /**
     * The interval at which last-seen times are written, to limit flash wear. They are written at once if a device
     * appears for the first time, or after a longer absence than this.
     */
    private static final Duration LAST_SEEN_RESOLUTION = Duration.ofHours(1);

    private final AtomicFile file;
    private final Clock clock;
    /** Why the file is unreadable, or an empty string. An unreadable file is never overwritten. */
    private final String fault;

    private volatile Map<String, TrustedDevice> devices;
    private volatile Permits permits;
    private Instant lastWrite = Instant.EPOCH;

    /** The entries of {@code devices} in services.yml. */
    private Collection<Device> configured = List.of();

    /**
     * The devices that have a {@code publicKey} in services.yml, by name. A joined device with the same name takes
     * precedence.
     */
    private volatile Map<String, TrustedDevice> configuredKeys = Map.of();

    /** Loads the file if it exists. If it is corrupt, logs an error and trusts none of its devices. */
    TrustedDevices(Path file, Clock clock) {
        this.file = AtomicFile.secret(file);
        this.clock = clock;
        Map<String, TrustedDevice> read = Map.of();
        String error = "";
        try {
            read = read(Files.readAllLines(file));
        } catch (NoSuchFileException e) {
            LOG.debug("no other device is trusted yet");
        } catch (IOException | IllegalArgumentException | DateTimeException | IndexOutOfBoundsException e) {
            error = "the list of trusted devices in " + file + " can't be read (" + e.getMessage()
                    + "); restore the file, or delete it and join all devices again. Then start AION again";
            LOG.error("no other device is trusted: {}", error);
        }
        fault = error;
        devices = read;
        permits = allPermits();
    }

    private static Map<String, TrustedDevice> read(List<String> lines) {
        if (lines.isEmpty() || !lines.getFirst().equals(FORMAT)) {
            throw new IllegalArgumentException("it does not begin with '" + FORMAT + "'");
        }
        Map<String, TrustedDevice> read = new TreeMap<>();
        for (String line : lines.subList(1, lines.size())) {
            List<String> fields = List.of(line.split("\t"));
            Set<String> allowed = Set.copyOf(fields.subList(4, fields.size()));
            TrustedDevice device = new TrustedDevice(
                    fields.get(0),
                    fields.get(1),
                    fields.get(2),
                    allowed,
                    fields.get(3).equals(NEVER) ? null : Instant.parse(fields.get(3)));
            read.put(device.name(), device);
        }
        return read;
    }

    private Permits allPermits() {
        Map<String, Set<String>> allowed = new HashMap<>();
        devices.forEach((name, device) -> allowed.put(name, new HashSet<>(device.allowed())));
        configured.stream()
                .filter(device -> findByName(device.name()).isPresent())
                .forEach(device -> allowed.computeIfAbsent(device.name(), _ -> new HashSet<>())
                        .addAll(device.allow()));
        return new Permits(allowed, false);
    }

    /** Replaces the {@code publicKey} and {@code allow} settings that come from services.yml. */
    synchronized void configure(Collection<Device> entries, String ownName) {
        configured = entries;
        configuredKeys = entries.stream()
                .filter(device -> !device.publicKey().isEmpty())
                .collect(Collectors.toUnmodifiableMap(
                        Device::name,
                        device -> new TrustedDevice(device.name(), device.publicKey(), ownName, Set.of(), null)));
        permits = allPermits();
    }

    @Override
    public Map<String, String> publicKeys() {
        return all().stream().collect(Collectors.toMap(TrustedDevice::name, TrustedDevice::key));
    }

    @Override
    public Optional<String> publicKeyOf(String device) {
        return findByName(device).map(TrustedDevice::key);
    }

    @Override
    public String loadError() {
        return fault;
    }

    /** Returns the joined devices, sorted by name. */
    public Collection<TrustedDevice> all() {
        return devices.values();
    }

    /** Returns the trusted device with this name. */
    public Optional<TrustedDevice> findByName(String name) {
        return Optional.ofNullable(devices.getOrDefault(name, configuredKeys.get(name)));
    }

    /** Returns the trusted device with this public key. */
    Optional<TrustedDevice> findByKey(String key) {
        return Stream.concat(
                        devices.values().stream(),
                        configuredKeys.values().stream().filter(device -> !devices.containsKey(device.name())))
                .filter(device -> device.key().equals(key))
                .findFirst();
    }

    /** Returns the permissions of the trusted devices. Other devices have none. */
    public Permits permits() {
        return permits;
    }

    /** Returns why a device cannot join under the name, or an empty string if it can. */
    String conflict(String name, String key) {
        if (!TrustedDevice.isName(name)) {
            return "a device can't be called '" + name + "'; set deviceName in its services.yml";
        }
        return findByName(name)
                        .map(TrustedDevice::key)
                        .filter(known -> !known.equals(key))
                        .isPresent()
                ? "another device called '" + name
                        + "' is joined already. If this one takes its place, run 'aionctl device remove " + name
                        + "' first; else give one of them another deviceName"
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
        Map<String, TrustedDevice> next = new TreeMap<>(devices);
        Set<String> all = new HashSet<>(allowed);
        Optional<TrustedDevice> before = findByKey(key);
        before.ifPresent(known -> {
            all.addAll(known.allowed());
            next.remove(known.name());
        });
        if (next.size() >= MAX_DEVICES) {
            throw new IOException("a device can join " + MAX_DEVICES + " others at most");
        }
        TrustedDevice device = new TrustedDevice(
                name, key, knownAs, all, before.map(TrustedDevice::seen).orElse(null));
        next.put(name, device);
        replace(next);
        return device;
    }

    /**
     * Changes the microservices that a device may send to.
     *
     * @param replace whether to replace the permissions instead of adding to them
     * @return empty if no such device has joined
     */
    public synchronized Optional<TrustedDevice> allow(String name, Set<String> services, boolean replace)
            throws IOException {
        TrustedDevice before = devices.get(name);
        if (before == null) {
            return Optional.empty();
        }
        Set<String> all = new HashSet<>(services);
        if (!replace) {
            all.addAll(before.allowed());
        }
        TrustedDevice device = before.withAllowed(all);
        Map<String, TrustedDevice> next = new TreeMap<>(devices);
        next.put(name, device);
        replace(next);
        return Optional.of(device);
    }

    /** Removes a joined device, and returns whether there was one. A key in services.yml stays trusted. */
    synchronized boolean remove(String name) throws IOException {
        Map<String, TrustedDevice> next = new TreeMap<>(devices);
        if (next.remove(name) == null) {
            return false;
        }
        replace(next);
        return true;
    }

    /** Updates a device's last-seen time. */
    synchronized void markSeen(String name) {
        TrustedDevice before = devices.get(name);
        if (before == null) {
            return;
        }
        Instant now = clock.instant();
        Map<String, TrustedDevice> next = new TreeMap<>(devices);
        next.put(name, before.withSeen(now));
        Instant last = before.seen();
        boolean write = last == null
                || Stream.of(last, lastWrite)
                        .anyMatch(time -> Duration.between(time, now).abs().compareTo(LAST_SEEN_RESOLUTION) > 0);
        devices = next;
        if (write) {
            saveLastSeen();
        }
    }

    /** Writes the last-seen times to the file. */
    synchronized void saveLastSeen() {
        lastWrite = clock.instant();
        try {
            if (!devices.isEmpty()) {
                write(devices);
            }
        } catch (IOException e) {
            LOG.warn("the dates of connections with other devices can't be written to {}: {}", file, e.toString());
        }
    }

    private void replace(Map<String, TrustedDevice> next) throws IOException {
        if (!fault.isEmpty()) {
            throw new IOException(fault);
        }
        write(next);
        devices = next;
        permits = allPermits();
    }

    private void write(Map<String, TrustedDevice> next) throws IOException {
        List<String> lines = new ArrayList<>(List.of(FORMAT));
        for (TrustedDevice device : next.values()) {
            Instant seen = device.seen();
            List<String> fields = new ArrayList<>(
                    List.of(device.name(), device.key(), device.knownAs(), seen == null ? NEVER : seen.toString()));
            fields.addAll(device.allowed());
            lines.add(String.join("\t", fields));
        }
        file.write(String.join("\n", lines) + "\n");
    }
}
