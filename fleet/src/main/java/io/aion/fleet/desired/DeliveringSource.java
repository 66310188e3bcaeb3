package io.aion.fleet.desired;

import io.aion.fleet.programs.DeliveredFiles;
import io.aion.fleet.programs.DeliveredFiles.FileStep;
import io.aion.programs.ContentHash;
import io.aion.programs.ProgramManifest;
import io.aion.programs.ProgramManifest.ProgramFile;
import io.aion.services.ProgramFolders;
import io.aion.services.ProgramPins;
import io.aion.services.split.SplitFile;
import io.aion.spring.programs.ProgramStore;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decorates a source of services.yml, such as a ConfigMap, that also carries {@linkplain ServicesSource#bundledFiles
 * accompanying files}. This class installs those files before it returns the text, and appends their hash to the text
 * as a comment. A change to such a file therefore changes the text, which creates a revision, restarts the affected
 * microservices and reaches the worker devices.
 */
public final class DeliveringSource implements ServicesSource {

    private static final Logger log = LoggerFactory.getLogger(DeliveringSource.class);

    private final ServicesSource source;
    private final ServicesDir servicesDir;
    private final DeliveredFiles deliveredFiles;
    private final FleetFacts fleet;
    private String deliveredManifestId = "";

    /** Wraps a source. Closing this object also closes that source. */
    public DeliveringSource(
            ServicesSource source, ServicesDir servicesDir, DeliveredFiles deliveredFiles, FleetFacts fleet) {
        this.source = source;
        this.servicesDir = servicesDir;
        this.deliveredFiles = deliveredFiles;
        this.fleet = fleet;
    }

    /**
     * Reads the text and installs its files.
     *
     * @throws IOException also if a file cannot be written. The next call tries again
     */
    @Override
    public synchronized SourceContent readContent(long maxBytes) throws IOException {
        SourceContent content = source.readContent(maxBytes);
        if (!(content instanceof SourceContent.Text(byte[] bytes)) || bytes.length > maxBytes) {
            return content;
        }
        byte[] text = ServicesText.toUtf8(bytes, maxBytes);
        // Parse the text only to find the files that it refers to. An error that affects only one worker must not
        // prevent their delivery. The parser treats such an error as a warning if the text is already in effect, so
        // pass the text itself as the file in effect.
        ParsedFile assumedInEffect = new ParsedFile(text, SplitFile.invalid(List.of()));
        List<String> referencedPaths =
                servicesDir.filesToUploadFor(ServicesText.parse(text, name(), maxBytes, fleet, assumedInEffect));
        Map<String, byte[]> contents = source.bundledFiles();
        ProgramManifest manifest = new ProgramManifest(contents.entrySet().stream()
                .filter(file -> ProgramManifest.isValidPath(file.getKey()))
                .filter(file -> referencedPaths.stream().anyMatch(path -> (file.getKey() + "/").startsWith(path + "/")))
                .map(file -> toProgramFile(file.getKey(), file.getValue()))
                .toList());
        if (manifest.files().isEmpty()) {
            return content;
        }
        if (!manifest.id().equals(deliveredManifestId)) {
            deliver(manifest, contents, referencedPaths);
            deliveredManifestId = manifest.id();
        }
        return new SourceContent.Text(
                ProgramPins.replace(text, Map.of(ProgramFolders.UPLOADED_FILES, deliveredManifestId)));
    }

    /** Marks a file as executable if it starts with {@code #!}, because a ConfigMap has no file modes. */
    private static ProgramFile toProgramFile(String path, byte[] content) {
        boolean isScript = content.length > 1 && content[0] == '#' && content[1] == '!';
        return new ProgramFile(path, ContentHash.of(content), content.length, isScript);
    }

    /** Adds the files to the program store, then installs them. A file that was edited on the device is kept. */
    private void deliver(ProgramManifest manifest, Map<String, byte[]> contents, List<String> referencedPaths)
            throws IOException {
        ProgramStore store = new ProgramStore(servicesDir.home());
        // Lock the folder, because a standby service broker writes to it too.
        try (FileChannel lock = FileChannel.open(
                servicesDir.folder().resolve(".delivering"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            store.add(manifest);
            for (ProgramFile file : manifest.files()) {
                if (!store.hasContent(file)) {
                    Files.write(
                            ProgramStore.partialPath(store.contentPath(file.hash())),
                            Objects.requireNonNull(contents.get(file.path())));
                    store.verifyAndCommit(file);
                }
            }
            List<FileStep> steps = deliveredFiles.plan(manifest.files(), referencedPaths);
            deliveredFiles.execute(steps);
            steps.stream()
                    .filter(FileStep::needsWarning)
                    .forEach(step -> log.warn(
                            "{} was written or changed on the device, so AION does not overwrite or remove it. To discard the local changes, delete the file"
                                    + " and restart the service broker",
                            step.file().path()));
        }
    }

    @Override
    public String name() {
        return source.name();
    }

    @Override
    public String location() {
        return source.location();
    }

    @Override
    public void replace(byte[] content) throws ApplyException {
        source.replace(content);
    }

    @Override
    public void watch(Runnable onChange) {
        source.watch(onChange);
    }

    @Override
    public void close() {
        source.close();
    }
}
