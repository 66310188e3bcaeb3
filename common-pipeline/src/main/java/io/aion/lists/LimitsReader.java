package io.aion.lists;

import io.aion.services.Microservice;
import io.aion.services.NamedFiles;
import io.aion.services.ReadyMade;
import io.aion.services.ServicesFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads limits files and machine lists from disk. */
public final class LimitsReader {

    /**
     * A connector's cached machine names.
     *
     * @param version the connector's settings and the content of its list
     */
    public record ParsedMachines(List<Object> version, List<String> names) {}

    private LimitsReader() {}

    /**
     * Returns the machine names from a connector's {@code machines} file, or an empty list if it has no readable one.
     */
    public static List<String> readMachineNames(Path folder, Microservice service) {
        return readMachineNames(folder, service, new HashMap<>());
    }

    /** Like {@link #readMachineNames(Path, Microservice)}, but parses no content that {@code cache} already has. */
    public static List<String> readMachineNames(Path folder, Microservice service, Map<String, ParsedMachines> cache) {
        if (!(service.readyMade().orElse(null) instanceof ReadyMade connector
                && connector.settings().get("machines") instanceof String name)) {
            return List.of();
        }
        byte[] content = readBytes(folder, name);
        List<Object> version = List.of(connector, ByteBuffer.wrap(content));
        return cache.compute(
                        service.name(),
                        (_, cached) -> cached != null && cached.version().equals(version)
                                ? cached
                                : new ParsedMachines(
                                        version,
                                        MachineList.of(name, content, connector).names()))
                .names();
    }

    /**
     * Returns the content of a connector's list file, cut off at {@link LimitsFile#MAX_BYTES}. Returns an empty array
     * if the file can't be read.
     */
    static byte[] readBytes(Path folder, String name) {
        try (InputStream in =
                Files.newInputStream(folder.resolve(name.replace("$(" + NamedFiles.DIR_VARIABLE + ")", ".")))) {
            return in.readNBytes(LimitsFile.MAX_BYTES);
        } catch (IOException | InvalidPathException e) {
            return new byte[0];
        }
    }

    /** Returns the {@linkplain LimitsFile#invalidRowIds invalid rows} of all limits files that a services.yml names. */
    public static List<String> readInvalidRowIds(Path folder, ServicesFile file) {
        List<String> ids = new ArrayList<>();
        file.microservices()
                .values()
                .forEach(service -> LimitsSource.of(service).ifPresent(source -> {
                    LimitsFile list = read(folder, source);
                    list.checkTypes(TagRanges.of(folder, file, service));
                    ids.addAll(list.invalidRowIds());
                }));
        return ids;
    }

    /** Reads a limits file. If it is unreadable, the result has an error and no limits. */
    public static LimitsFile read(Path folder, LimitsSource source) {
        String name = source.name();
        try (InputStream in = Files.newInputStream(folder.resolve(name))) {
            // Read one byte beyond the maximum, so that LimitsFile can detect an oversized file.
            return LimitsFile.of(name, in.readNBytes(LimitsFile.MAX_BYTES + 1), source.columns());
        } catch (IOException | InvalidPathException e) {
            LimitsFile file = new LimitsFile(name);
            file.error(1, "cannot read the file in " + folder + " (check that it exists, and that AION may read it)");
            return file;
        }
    }
}
