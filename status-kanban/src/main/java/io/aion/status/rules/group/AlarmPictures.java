package io.aion.status.rules.group;

import io.aion.cache.PayloadReference;
import io.aion.cache.Payloads;
import io.aion.kanban.Kanban;
import io.aion.rules.RuleOutput;
import io.aion.rules.Step;
import io.aion.spring.StallGuard;
import io.aion.status.rules.plan.RuleDefinition;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the camera frame that raises an alarm. Before the alarm rule runs, {@link #withPicturePath} adds to each kanban the
 * path at which its frame would be saved. Afterwards, {@link #saveAndAttach} writes the file, but only if an output of the
 * rule contains that path. A failure to save the picture never blocks the alarm.
 *
 * <p>A {@link Step} is the result of one call of the rule: its outputs, and the state entries that it wrote. An alarm
 * with a delay is <em>pending</em> until the delay ends, and its state entry keeps the kanban's metadata meanwhile.
 *
 * <p>The picture is a payload (binary attachment) of the kanban: {@code snapshot} if there is one, and otherwise
 * {@code frame}.
 */
final class AlarmPictures {

    private static final Logger LOG = LoggerFactory.getLogger(AlarmPictures.class);
    private static final String PATH_FIELD = "aion-snapshot";
    /** The maximum bytes of pictures in memory, enough for dozens of cameras with pending alarms. */
    private static final long MAX_BYTES = 8 << 20;

    /** How long an alarm waits for its picture. Syncing a file can take seconds on an SD card. */
    private static final Duration STORAGE_TIMEOUT = Duration.ofSeconds(15);

    private record Picture(String path, byte[] jpeg) {}

    private final RuleDefinition rule;
    private final Payloads payloads;
    private final Path dataDir;
    private final StallGuard storage = new StallGuard(STORAGE_TIMEOUT);
    /**
     * The pictures of pending alarms, by state entry. They are copied because a frame is freed long before the alarm's
     * delay ends.
     */
    private final SequencedMap<String, Picture> pendingPictures = new LinkedHashMap<>();

    AlarmPictures(RuleDefinition rule, Payloads payloads, Path dataDir) {
        this.rule = rule;
        this.payloads = payloads;
        this.dataDir = dataDir;
    }

    /** Returns the kanban with the path of its picture added. Any path that the sender supplied is discarded. */
    Kanban withPicturePath(Kanban kanban) {
        String path = picturePath(kanban);
        if (path == null && !kanban.metadata().containsKey(PATH_FIELD)) {
            return kanban;
        }
        Map<String, @Nullable Object> metadata = new LinkedHashMap<>(kanban.metadata());
        // A null path removes the field.
        metadata.compute(PATH_FIELD, (_, _) -> path);
        return kanban.withMetadata(metadata);
    }

    /**
     * Saves the pictures of the step's outputs and returns the outputs with those files attached.
     *
     * @param received the kanban that caused the step, or {@code null} if a timer did
     */
    List<RuleOutput> saveAndAttach(@Nullable Kanban received, Step step) {
        List<RuleOutput> outputs = step.outputs().stream()
                .map(output -> withPictureFile(output, received))
                .toList();
        if (received != null && picturePath(received) instanceof String path) {
            // An entry that stores this frame's path may raise its alarm later, so keep the picture for it.
            step.written().forEach((name, entry) -> {
                if (entry.value().get("metadata") instanceof Map<?, ?> storedMetadata
                        && path.equals(storedMetadata.get(PATH_FIELD))
                        && storage.call(() -> Files.notExists(dataDir.resolve(path)))
                                .orElse(false)) {
                    readPicture(received, path).ifPresent(picture -> pendingPictures.putLast(name, picture));
                }
            });
            while (pendingPictures.values().stream()
                            .mapToLong(picture -> picture.jpeg().length)
                            .sum()
                    > MAX_BYTES) {
                pendingPictures.pollFirstEntry();
            }
        }
        return outputs;
    }

    /** Writes the picture that an output refers to, and moves its path from the metadata to the file list. */
    private RuleOutput withPictureFile(RuleOutput output, @Nullable Kanban received) {
        if (!(output.metadata().get(PATH_FIELD) instanceof String path)) {
            return output;
        }
        Path file = dataDir.resolve(path);
        pendingPictures.values().stream()
                .filter(picture -> picture.path().equals(path))
                .findAny()
                .or(() -> received != null && path.equals(picturePath(received))
                        ? readPicture(received, path)
                        : Optional.empty())
                .ifPresent(picture -> storage.run(() -> write(file, picture.jpeg())));
        // Forget the picture. Otherwise a later output could write it again after a user has erased the file.
        pendingPictures.values().removeIf(picture -> picture.path().equals(path));
        Map<String, @Nullable Object> metadata = new LinkedHashMap<>(output.metadata());
        metadata.remove(PATH_FIELD);
        List<String> files = new ArrayList<>(output.kanban().fileList());
        if (storage.call(() -> file.toFile().length() > 0).orElse(false)) {
            files.add(file.toString());
        }
        return new RuleOutput(
                output.kanban().withMetadata(metadata).withFiles(output.kanban().dataPath(), files), output.time());
    }

    /**
     * Returns the path for the kanban's picture, or {@code null} if the kanban has no picture or the picture is too
     * large. The path is in a microservice's directory, so that the microservice's {@code personalData} settings apply
     * to the file. The file goes into the subdirectory {@code received}, which data-sweeper clears when the disk fills.
     */
    private @Nullable String picturePath(Kanban kanban) {
        // handedOn() returns null for a kanban without payloads. Testing that first avoids parsing.
        if (Payloads.handedOn(kanban) == null
                || !(Payloads.usable(kanban).get(payloadName(kanban)) instanceof PayloadReference picture)) {
            return null;
        }
        // Prefer the directory of the instance that produced the frame. PayloadReference.of() returns the name of that
        // directory.
        String producerDir =
                Payloads.usable(kanban).getOrDefault("frame", picture).of();
        String folder = rule.pictureFolders().contains(producerDir)
                ? producerDir
                : rule.pictureFolders().getFirst();
        return picture.bytes() > MAX_BYTES
                ? null
                : folder + "/received/" + picture.key() + "/" + rule.instance().service() + ".snapshot.jpg";
    }

    private static String payloadName(Kanban kanban) {
        return Payloads.usable(kanban).containsKey("snapshot") ? "snapshot" : "frame";
    }

    private Optional<Picture> readPicture(Kanban kanban, String path) {
        try {
            byte[] bytes = storage.call(() -> payloads.read(kanban, payloadName(kanban)))
                    .orElseThrow(() -> new IllegalStateException("the storage of AION_HOME is stalled"));
            // Every JPEG file starts with the bytes FF D8.
            boolean isJpeg = bytes.length > 2 && bytes[0] == (byte) 0xFF && bytes[1] == (byte) 0xD8;
            return isJpeg ? Optional.of(new Picture(path, bytes)) : Optional.empty();
        } catch (RuntimeException e) {
            LOG.warn("the alarm {} has no picture: {}", rule.folderName(), e.getMessage());
            return Optional.empty();
        }
    }

    private void write(Path file, byte[] jpeg) {
        try {
            Files.createDirectories(file.getParent());
            try (FileOutputStream out = new FileOutputStream(file.toFile())) {
                out.write(jpeg);
                out.getFD().sync();
            }
        } catch (IOException e) {
            LOG.warn("the alarm {} can't save its picture: {}", rule.folderName(), e.toString());
        }
    }
}
