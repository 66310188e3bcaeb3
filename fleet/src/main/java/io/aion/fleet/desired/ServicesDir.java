package io.aion.fleet.desired;

import io.aion.services.Microservice;
import io.aion.services.NamedFiles;
import io.aion.services.ProgramFolders;
import io.aion.services.ProgramPins;
import io.aion.services.ServicesFile;
import io.aion.services.UserPage;
import io.aion.services.parser.ServicesParser;
import io.aion.services.split.SplitFile;
import io.aion.spring.programs.ProgramStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The folder in which microservices find the files that accompany {@code services.yml}, such as programs and pages. A
 * client that uploads such files gets their list from {@link #filesToUploadFor(SplitFile)}. A client that uploads nothing calls
 * {@link #pathsUsedBy(byte[])} to warn about misplaced files.
 *
 * <p>The folder is a fixed setting. It is not derived from the applied file's location, which may be {@code /tmp},
 * another machine, or a folder that AION cannot read.
 *
 * @param folder {@code AION_SERVICES_DIR}
 * @param home {@code AION_HOME}
 * @param runsLocalProcesses whether microservices run as local processes rather than as pods
 */
public record ServicesDir(Path folder, Path home, boolean runsLocalProcesses) {

    /**
     * Returns the paths that a services.yml needs in this folder. The result also lists the missing paths: those that
     * do not exist, although the {@code command} of a microservice on this device names them. Returns no paths if the
     * file is invalid or microservices run as pods.
     */
    public ServicesDirUse pathsUsedBy(byte[] content) {
        ServicesFile file = ServicesParser.parse(content, "").file().orElse(ServicesFile.empty());
        List<String> paths = Stream.concat(
                        file.microservices().values().stream().flatMap(this::pathsUsedBy),
                        file.pages().values().stream().map(UserPage::folder).filter(folder -> !folder.isEmpty()))
                .distinct()
                .toList();
        List<String> missing = file.microservices().values().stream()
                .filter(service -> service.targetNode().isEmpty())
                .flatMap(service -> pathsUsedBy(service)
                        .filter(path -> service.command().stream().anyMatch(word -> word.contains(path))))
                .filter(path -> !Files.exists(folder.resolve(path)))
                .distinct()
                .toList();
        return paths.isEmpty() || !runsLocalProcesses
                ? ServicesDirUse.NONE
                : new ServicesDirUse(folder.toAbsolutePath().normalize().toString(), paths, missing);
    }

    /**
     * Returns the accompanying files and folders that this device or one of its worker devices would read. Returns none
     * if services.yml is invalid.
     */
    public List<String> filesToUploadFor(SplitFile split) {
        ServicesFile localFile = split.masterFile().orElse(ServicesFile.empty());
        return Stream.of(
                        localFile.microservices().values().stream()
                                .filter(service ->
                                        runsLocalProcesses || service.isRule() || NamedFiles.isMountNeeded(service))
                                .flatMap(this::filesToUploadFor),
                        split.workerParts().values().stream()
                                .flatMap(part -> part.file().microservices().values().stream())
                                .flatMap(this::filesToUploadFor),
                        localFile.pages().values().stream()
                                .map(UserPage::folder)
                                .flatMap(NamedFiles::normalize))
                .flatMap(paths -> paths)
                .distinct()
                .toList();
    }

    /** Returns the program files that a microservice takes from this folder, and the files that its settings name. */
    private Stream<String> filesToUploadFor(Microservice service) {
        return Stream.concat(
                NamedFiles.ofProgram(service).stream()
                        .filter(name -> pathsUsedBy(service)
                                .anyMatch(path -> Path.of(path).normalize().startsWith(name))),
                NamedFiles.ofSettings(service).stream());
    }

    /**
     * Returns the paths that a microservice needs in this folder: its program, if {@link #programInFolder} expects it
     * here, and the paths under {@code $(AION_SERVICES_DIR)} in its command and environment.
     */
    private Stream<String> pathsUsedBy(Microservice service) {
        return Stream.concat(programInFolder(service), ProgramFolders.references(service));
    }

    /**
     * Returns the programs that this worker device has yet to fetch from its master. If microservices run as pods, only
     * the programs in this folder count, and not those in {@code AION_HOME}.
     *
     * @param programs the version ID of each program folder. The ID is the word {@code none} if the master does not
     *     deliver that folder
     */
    public Map<String, String> missingPrograms(Map<String, String> programs) {
        Map<String, String> missing = new TreeMap<>(programs);
        missing.keySet().removeIf(name -> !runsLocalProcesses && !ProgramFolders.isInServicesDir(name));
        missing.values()
                .removeIf(id ->
                        !ProgramPins.VERSION_ID.matcher(String.valueOf(id)).matches()
                                || Files.isDirectory(new ProgramStore(home).versionPath(id)));
        return missing;
    }

    /**
     * Returns the command's program if it is expected in this folder. That applies to a relative path such as
     * {@code ./run} that exists neither in the microservice's working directory nor in that directory's parent.
     */
    private Stream<String> programInFolder(Microservice service) {
        Path workingDirectory = home.resolve(service.position().folder()).resolve(service.directoryPath());
        return service.command().stream()
                .limit(1)
                .filter(program -> program.contains("/") && !program.startsWith("/") && !program.contains("$("))
                .filter(program -> Stream.of(
                                workingDirectory.resolve(program), workingDirectory.resolveSibling(program))
                        .map(Path::normalize)
                        .noneMatch(Files::exists));
    }
}
