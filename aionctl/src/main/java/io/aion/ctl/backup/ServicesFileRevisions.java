package io.aion.ctl.backup;

import io.aion.services.ProgramPins;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads {@code services.yml} and its revisions for a backup. */
record ServicesFileRevisions(DeviceFolders device) {

    private static final String ARCHIVE_SUFFIX = ".tar.gz";

    /**
     * Returns {@code services.yml}, followed by its saved revisions. The list changes whenever a new file is applied.
     */
    List<Path> listNewestFirst() throws IOException {
        List<Path> files =
                new ArrayList<>(DeviceFolders.listSorted(device.home().resolve("config/revisions")));
        files.add(device.home().resolve("config/services.yml"));
        files.removeIf(file -> !file.toString().endsWith(".yml") || !Files.isReadable(file));
        return files.reversed();
    }

    /** Returns the newest valid file. If {@code services.yml} has an error, the last valid revision stays in effect. */
    ServicesFile fileInEffect() throws IOException {
        for (Path revision : listNewestFirst()) {
            Optional<ServicesFile> file =
                    ServicesParser.parse(read(revision), "").file();
            if (file.isPresent()) {
                return file.get();
            }
        }
        return ServicesFile.empty();
    }

    /**
     * Returns the real paths of the AION release archives that a master sends to its workers. Backups omit them,
     * because one archive is larger than most backups.
     */
    Set<Path> releaseArchives() throws IOException {
        List<Path> candidates = new ArrayList<>();
        for (Path revision : listNewestFirst()) {
            byte[] text = read(revision);
            Optional<String> folder = ServicesParser.parse(text, "").file().flatMap(ServicesFile::releaseFolder);
            if (folder.isPresent()) {
                DeviceFolders.listSorted(device.servicesDir().resolve(folder.get())).stream()
                        .filter(file -> file.toString().endsWith(ARCHIVE_SUFFIX))
                        .forEach(candidates::add);
                candidates.addAll(storedCopies(ProgramPins.read(text).getOrDefault(folder.get(), ProgramPins.NONE)));
            }
        }
        Set<Path> realPaths = new HashSet<>();
        for (Path candidate : candidates) {
            if (Files.exists(candidate)) {
                realPaths.add(candidate.toRealPath());
            }
        }
        return realPaths;
    }

    /**
     * Reads a revision. Returns no bytes if a concurrent {@code aionctl apply} has deleted the file. The backup later
     * detects that change, and starts over.
     */
    private static byte[] read(Path revision) throws IOException {
        try {
            return Files.readAllBytes(revision);
        } catch (NoSuchFileException _) {
            return new byte[0];
        }
    }

    /**
     * Returns the paths that belong to one version of the archive folder in the program store: the version's manifest,
     * its folder and each archive. The program store is where a master keeps the files for its workers.
     */
    private List<Path> storedCopies(String versionId) throws IOException {
        Path programs = device.home().resolve("programs");
        Path manifest = programs.resolve("manifests", versionId);
        List<Path> copies = new ArrayList<>(List.of(manifest, programs.resolve("versions", versionId)));
        if (Files.exists(manifest)) {
            // A manifest line starts with a file's hash and ends with its name. The store names each file by its hash.
            Files.readAllLines(manifest).stream()
                    .filter(line -> line.endsWith(ARCHIVE_SUFFIX))
                    .forEach(line -> copies.add(programs.resolve("files", line.split(" ", 2)[0])));
        }
        return copies;
    }
}
