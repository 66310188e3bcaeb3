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
 * Puts the {@linkplain ServicesSource#filesBeside files that come with a text} in place before anybody sees that text. It pins them
 * as an upload, so a changed file is a new revision, restarts its microservices and reaches the workers.
 */
public final class DeliveringSource implements ServicesSource {

    private static final Logger log = LoggerFactory.getLogger(DeliveringSource.class);

    private final ServicesSource source;
    private final ServicesDir place;
    private final DeliveredFiles delivered;
    private final FleetFacts fleet;
    private String deliveredId = "";

    /** @param source closed with this */
    public DeliveringSource(ServicesSource source, ServicesDir place, DeliveredFiles delivered, FleetFacts fleet) {
        this.source = source;
        this.place = place;
        this.delivered = delivered;
        this.fleet = fleet;
    }

    /** @throws IOException also if a file can't be written. The next look tries again */
    @Override
    public synchronized Look look(long limit) throws IOException {
        Look look = source.look(limit);
        if (!(look instanceof Look.Text(byte[] bytes)) || bytes.length > limit) {
            return look;
        }
        byte[] text = ServicesText.utf8(bytes, limit);
        // A wrong file names nothing. It is compared with itself, so that a worker's fault does not hold back all
        // files.
        ParsedFile itself = new ParsedFile(text, SplitFile.wrong(List.of()));
        List<String> named = place.namedBy(ServicesText.parse(text, name(), limit, fleet, itself));
        Map<String, byte[]> contents = source.filesBeside();
        ProgramManifest manifest = new ProgramManifest(contents.entrySet().stream()
                .filter(file -> ProgramManifest.isValidPath(file.getKey()))
                .filter(file -> named.stream().anyMatch(path -> (file.getKey() + "/").startsWith(path + "/")))
                .map(file -> entry(file.getKey(), file.getValue()))
                .toList());
        if (manifest.files().isEmpty()) {
            return look;
        }
        if (!manifest.id().equals(deliveredId)) {
            deliver(manifest, contents, named);
            deliveredId = manifest.id();
        }
        return new Look.Text(ProgramPins.with(text, Map.of(ProgramFolders.UPLOADED, deliveredId)));
    }

    /** A ConfigMap has no modes, so a script is known by its first line. */
    private static ProgramFile entry(String path, byte[] content) {
        boolean script = content.length > 1 && content[0] == '#' && content[1] == '!';
        return new ProgramFile(path, ContentHash.of(content), content.length, script);
    }

    private void deliver(ProgramManifest manifest, Map<String, byte[]> contents, List<String> named)
            throws IOException {
        ProgramStore store = new ProgramStore(place.home());
        // A service broker that stands by does the same, in the same folder.
        try (FileChannel lock = FileChannel.open(
                place.folder().resolve(".delivering"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            store.add(manifest);
            for (ProgramFile file : manifest.files()) {
                if (!store.has(file)) {
                    Files.write(
                            ProgramStore.partial(store.file(file.hash())),
                            Objects.requireNonNull(contents.get(file.path())));
                    store.accept(file);
                }
            }
            List<FileStep> steps = delivered.plan(manifest.files(), named);
            delivered.carryOut(steps);
            steps.stream()
                    .filter(step -> step.action() == DeliveredFiles.Action.KEEP)
                    .forEach(step -> log.warn(
                            "{} was written or changed on the device, so AION keeps that one; to replace it, delete it"
                                    + " and restart the service broker",
                            step.file().path()));
        }
    }

    @Override
    public String name() {
        return source.name();
    }

    @Override
    public String place() {
        return source.place();
    }

    @Override
    public void replace(byte[] content) throws CannotApply {
        source.replace(content);
    }

    @Override
    public void follow(Runnable changed) {
        source.follow(changed);
    }

    @Override
    public void close() {
        source.close();
    }
}
