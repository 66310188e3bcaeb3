package io.aion.services;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A whole {@code services.yml} that has no fault.
 *
 * @param deviceName this device's own name; empty where the file gives none
 * @param debug whether microservices are told to be verbose
 * @param devices other devices by name, in the file's order
 * @param microservices microservices by name, in the file's order
 * @param pages the user's web pages by name, in the file's order
 * @param programs in a worker's part, the id of each folder that it has from the master ({@link ProgramPins}); else empty
 */
public record ServicesFile(
        String deviceName,
        boolean debug,
        Map<String, Device> devices,
        Map<String, Microservice> microservices,
        Map<String, UserPage> pages,
        Map<String, String> programs) {

    private static final Pattern INSTANCE = Pattern.compile("(.+)-([0-9]{3})");
    private static final ServicesFile EMPTY = new ServicesFile("", false, Map.of(), Map.of());

    public ServicesFile {
        devices = Ordered.copy(devices);
        microservices = Ordered.copy(microservices);
        pages = Ordered.copy(pages);
        programs = Ordered.copy(programs);
    }

    /** A file whose programs are installed on the device. */
    public ServicesFile(
            String deviceName,
            boolean debug,
            Map<String, Device> devices,
            Map<String, Microservice> microservices,
            Map<String, UserPage> pages) {
        this(deviceName, debug, devices, microservices, pages, Map.of());
    }

    /** A file without pages. */
    public ServicesFile(
            String deviceName, boolean debug, Map<String, Device> devices, Map<String, Microservice> microservices) {
        this(deviceName, debug, devices, microservices, Map.of());
    }

    /** A file that runs nothing. */
    public static ServicesFile empty() {
        return EMPTY;
    }

    /** The same file with those of the pins that its microservices use. */
    public ServicesFile withPrograms(Map<String, String> pins) {
        Map<String, String> used = new TreeMap<>();
        microservices.values().forEach(service -> used.putAll(ProgramFolders.pinned(service, pins)));
        return new ServicesFile(deviceName, debug, devices, microservices, pages, used);
    }

    /** The microservice of that name, if the file has one. */
    public Optional<Microservice> microservice(String name) {
        return Optional.ofNullable(microservices.get(name));
    }

    /**
     * What to say behind a name that no microservice has: which one was most likely meant. AION itself shows names of
     * instances, such as {@code camera-002}. Begins with a blank, or is empty where nothing is near.
     */
    public String meant(String name) {
        Matcher instance = INSTANCE.matcher(name);
        if (instance.matches() && microservices.containsKey(instance.group(1))) {
            return " (it is number " + Integer.parseInt(instance.group(2)) + " of " + instance.group(1) + ")";
        }
        return Spelling.nearest(name, microservices.keySet())
                .map(near -> " (did you mean " + near + "?)")
                .orElse("");
    }
}
