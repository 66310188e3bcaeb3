package io.aion.send.trust;

import io.aion.fleet.workers.JoinedDevices;
import io.aion.send.plan.Permits;
import io.aion.services.Device;
import io.aion.spring.OwnFile;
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
 * The devices that this one trusts, in a file: a line for the format, then one for each device, its fields separated by tabs. A reader, and
 * every start after a power cut, finds the old file or the new one.
 */
public final class TrustedDevices implements JoinedDevices {

    private static final Logger LOG = LoggerFactory.getLogger(TrustedDevices.class);
    private static final String FORMAT = "AION-DEVICES 1";
    private static final String NEVER = "-";
    /** As many as a services.yml may have. */
    private static final int MOST = 1_000;
    /** Dates of connections alone are written no more often: a flash disk wears out. */
    private static final Duration DATES_EVERY = Duration.ofHours(1);

    private final OwnFile file;
    private final Clock clock;
    /** Why the file is of no use; then it is not written either. */
    private final String fault;

    private volatile Map<String, TrustedDevice> devices;
    private volatile Permits permits;

    /** The entries of {@code devices} in services.yml. */
    private Collection<Device> written = List.of();

    /** Those of them with a {@code publicKey}. A device that has joined under the name counts first. */
    private volatile Map<String, TrustedDevice> introduced = Map.of();

    /** Reads the file, if there is one. A damaged one is logged, and nobody is trusted. */
    TrustedDevices(Path file, Clock clock) {
        this.file = OwnFile.secret(file);
        this.clock = clock;
        Map<String, TrustedDevice> read = Map.of();
        String wrong = "";
        try {
            read = read(Files.readAllLines(file));
        } catch (NoSuchFileException e) {
            LOG.debug("no other device is trusted yet");
        } catch (IOException | IllegalArgumentException | DateTimeException | IndexOutOfBoundsException e) {
            wrong = "the list of trusted devices in " + file + " can't be read (" + e.getMessage()
                    + "); restore the file, or delete it and join all devices again. Then start AION again";
            LOG.error("no other device is trusted: {}", wrong);
        }
        fault = wrong;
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
        written.stream()
                .filter(device -> named(device.name()).isPresent())
                .forEach(device -> allowed.computeIfAbsent(device.name(), _ -> new HashSet<>())
                        .addAll(device.allow()));
        return new Permits(allowed, false);
    }

    /** Takes {@code publicKey} and {@code allow} of these entries of services.yml, in place of those before. */
    synchronized void follow(Collection<Device> entries, String ownName) {
        written = entries;
        introduced = entries.stream()
                .filter(device -> !device.publicKey().isEmpty())
                .collect(Collectors.toUnmodifiableMap(
                        Device::name,
                        device -> new TrustedDevice(device.name(), device.publicKey(), ownName, Set.of(), null)));
        permits = allPermits();
    }

    @Override
    public Map<String, String> keys() {
        return all().stream().collect(Collectors.toMap(TrustedDevice::name, TrustedDevice::key));
    }

    @Override
    public Optional<String> keyOf(String device) {
        return named(device).map(TrustedDevice::key);
    }

    @Override
    public String fault() {
        return fault;
    }

    /** All that have joined, by name. */
    public Collection<TrustedDevice> all() {
        return devices.values();
    }

    /** The one that this device knows by that name. */
    public Optional<TrustedDevice> named(String name) {
        return Optional.ofNullable(devices.getOrDefault(name, introduced.get(name)));
    }

    /** The one with that key. */
    Optional<TrustedDevice> withKey(String key) {
        return Stream.concat(
                        devices.values().stream(),
                        introduced.values().stream().filter(device -> !devices.containsKey(device.name())))
                .filter(device -> device.key().equals(key))
                .findFirst();
    }

    /** What they may send, and nobody else. */
    public Permits permits() {
        return permits;
    }

    /** Why a device can't be trusted under that name, for a person; empty if it can. */
    String conflict(String name, String key) {
        if (!TrustedDevice.isName(name)) {
            return "a device can't be called '" + name + "'; set deviceName in its services.yml";
        }
        return named(name)
                        .map(TrustedDevice::key)
                        .filter(known -> !known.equals(key))
                        .isPresent()
                ? "another device called '" + name
                        + "' is joined already. If this one takes its place, run 'aionctl device remove " + name
                        + "' first; else give one of them another deviceName"
                : "";
    }

    /**
     * Trusts a device. One that was trusted under another name is known by the new one, and may still send what it might.
     *
     * @param allowed more that it may send to
     */
    public synchronized TrustedDevice trust(String name, String key, String knownAs, Set<String> allowed)
            throws IOException {
        Map<String, TrustedDevice> next = new TreeMap<>(devices);
        Set<String> all = new HashSet<>(allowed);
        Optional<TrustedDevice> before = withKey(key);
        before.ifPresent(known -> {
            all.addAll(known.allowed());
            next.remove(known.name());
        });
        if (next.size() >= MOST) {
            throw new IOException("a device can join " + MOST + " others at most");
        }
        TrustedDevice device = new TrustedDevice(
                name, key, knownAs, all, before.map(TrustedDevice::seen).orElse(null));
        next.put(name, device);
        replace(next);
        return device;
    }

    /**
     * Changes what a device may send to.
     *
     * @param only whether it may send to nothing else from now on
     * @return empty if no such device is trusted
     */
    public synchronized Optional<TrustedDevice> allow(String name, Set<String> services, boolean only)
            throws IOException {
        TrustedDevice before = devices.get(name);
        if (before == null) {
            return Optional.empty();
        }
        Set<String> all = new HashSet<>(services);
        if (!only) {
            all.addAll(before.allowed());
        }
        TrustedDevice device = before.withAllowed(all);
        Map<String, TrustedDevice> next = new TreeMap<>(devices);
        next.put(name, device);
        replace(next);
        return Optional.of(device);
    }

    /** Trusts a device no longer. @return whether it was trusted */
    synchronized boolean remove(String name) throws IOException {
        Map<String, TrustedDevice> next = new TreeMap<>(devices);
        if (next.remove(name) == null) {
            return false;
        }
        replace(next);
        return true;
    }

    /** A device is connected, or was until now. */
    synchronized void seen(String name) {
        TrustedDevice before = devices.get(name);
        if (before == null) {
            return;
        }
        Instant now = clock.instant();
        Map<String, TrustedDevice> next = new TreeMap<>(devices);
        next.put(name, before.withSeen(now));
        Instant last = before.seen();
        boolean write = last == null || Duration.between(last, now).abs().compareTo(DATES_EVERY) > 0;
        devices = next;
        if (write) {
            writeDates();
        }
    }

    /** Writes the dates that are not in the file yet. */
    synchronized void writeDates() {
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
