package io.aion.fleet.workers;

import io.aion.services.split.Worker.MasterAddress;
import io.aion.spring.AtomicFile;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores which device is this device's master, the source of its services.yml. The master must be a <em>joined</em>
 * device: one that is paired with this device, and so trusted. Also stores the address that each device had when it
 * joined.
 *
 * <p>This data is kept apart from the list of trusted devices, so that older releases can still read that list.
 */
public final class MasterChoice {

    private static final Logger LOG = LoggerFactory.getLogger(MasterChoice.class);
    private static final String MASTER_PROPERTY = "master";
    private static final String PUBLIC_KEY_PROPERTY = "key";
    private static final String MANAGES_PROPERTY = "manages";
    private static final String HOST_PREFIX = "host.";
    private static final String PORT_PREFIX = "port.";

    private final AtomicFile file;
    private final JoinedDevices devices;
    private volatile Properties properties = new Properties();

    /** Reads the file, if there is one. */
    public MasterChoice(Path path, JoinedDevices devices) {
        file = AtomicFile.secret(path);
        this.devices = devices;
        try {
            Properties loaded = new Properties();
            loaded.load(new StringReader(file.read()));
            properties = loaded;
        } catch (IOException | IllegalArgumentException e) {
            LOG.error("{} can't be read, so this device has no master: {}", path, e.toString());
        }
    }

    /**
     * Returns the master, the device to which this device reports. It stays the master even if its right to
     * {@linkplain #managingMaster manage} this device was revoked. Returns empty if the master was removed or has a new
     * key.
     */
    public Optional<String> master() {
        Properties snapshot = properties;
        String name = snapshot.getProperty(MASTER_PROPERTY, "");
        return devices.publicKeyOf(name)
                .filter(key -> key.equals(snapshot.getProperty(PUBLIC_KEY_PROPERTY)))
                .map(_ -> name);
    }

    /** Returns the master if it currently has the right to replace this device's services.yml. */
    public Optional<String> managingMaster() {
        return master().filter(_ -> Boolean.parseBoolean(properties.getProperty(MANAGES_PROPERTY)));
    }

    /** Returns the address that a device had when it was joined or chosen as the master. */
    public Optional<MasterAddress> address(String device) {
        Properties snapshot = properties;
        String port = snapshot.getProperty(PORT_PREFIX + device, "");
        return Optional.ofNullable(snapshot.getProperty(HOST_PREFIX + device))
                .filter(_ -> port.matches("[0-9]{1,5}"))
                .map(host -> new MasterAddress(device, host, Integer.parseInt(port)));
    }

    /** Stores an address for {@link #address}. */
    public void storeAddress(MasterAddress address) throws IOException {
        update(next -> {
            next.setProperty(HOST_PREFIX + address.name(), address.host());
            next.setProperty(PORT_PREFIX + address.name(), Integer.toString(address.port()));
        });
    }

    /**
     * Lets a device manage this device.
     *
     * @throws IOException if another device already manages it
     */
    public synchronized void allowManagement(String device) throws IOException {
        String key = devices.publicKeyOf(device).orElseThrow(() -> new IOException(device + " was removed"));
        Optional<String> otherManager = managingMaster().filter(name -> !name.equals(device));
        if (otherManager.isPresent()) {
            throw new IOException("'" + otherManager.get()
                    + "' manages this device already. To switch to another master, run 'aionctl device allow "
                    + otherManager.get()
                    + " --no-manage', then 'aionctl device allow " + device + " --manage'");
        }
        update(next -> {
            next.setProperty(MASTER_PROPERTY, device);
            next.setProperty(PUBLIC_KEY_PROPERTY, key);
            next.setProperty(MANAGES_PROPERTY, "true");
        });
    }

    /**
     * Stops accepting files from a device. That device still gets reports, and so can show why its changes are refused.
     */
    public synchronized void revokeManagement(String device) throws IOException {
        if (device.equals(properties.getProperty(MASTER_PROPERTY))) {
            update(next -> next.remove(MANAGES_PROPERTY));
        }
    }

    /** Clears the entries of a removed device, so that it has no old rights if it joins again. */
    public synchronized void forget(String device) throws IOException {
        update(next -> {
            next.remove(HOST_PREFIX + device);
            next.remove(PORT_PREFIX + device);
            if (next.remove(MASTER_PROPERTY, device)) {
                next.remove(PUBLIC_KEY_PROPERTY);
                next.remove(MANAGES_PROPERTY);
            }
        });
    }

    private synchronized void update(Consumer<Properties> change) throws IOException {
        Properties next = (Properties) properties.clone();
        change.accept(next);
        if (!next.equals(properties)) {
            StringWriter text = new StringWriter();
            next.store(text, null);
            file.write(text.toString());
            properties = next;
        }
    }
}
