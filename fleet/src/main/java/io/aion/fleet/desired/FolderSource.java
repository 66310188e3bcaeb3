package io.aion.fleet.desired;

import io.aion.spring.AtomicFile;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads {@code services.yml} or {@code project.yml} from a folder. */
final class FolderSource implements ServicesSource {

    private static final Logger log = LoggerFactory.getLogger(FolderSource.class);
    private static final List<String> FILE_NAMES = List.of("services.yml", "project.yml");
    /**
     * How long a changed file must stay unchanged. This exceeds the pause between two writes of an editor or a copy.
     */
    private static final Duration DEBOUNCE_DELAY = Duration.ofMillis(100);

    private final Path folder;
    private final long sizeLimitBytes;
    private final Duration pollInterval;
    /** The last content that stayed unchanged for {@link #DEBOUNCE_DELAY}, or null if there is none yet. */
    private byte @Nullable [] stableContent;

    private @Nullable FolderWatch watch;

    /**
     * Creates a source.
     *
     * @param pollInterval the polling interval, for file systems without change notifications
     */
    FolderSource(Path folder, long sizeLimitBytes, Duration pollInterval) {
        this.folder = folder;
        this.sizeLimitBytes = sizeLimitBytes;
        this.pollInterval = pollInterval;
    }

    /**
     * Returns the first of {@link #FILE_NAMES} that exists. Falls back to a dangling link with such a name, and then to
     * {@code services.yml}.
     */
    private Path findFile() {
        return Stream.<Predicate<Path>>of(Files::exists, Files::isSymbolicLink)
                .flatMap(exists -> FILE_NAMES.stream().map(folder::resolve).filter(exists))
                .findFirst()
                .orElse(folder.resolve(FILE_NAMES.getFirst()));
    }

    @Override
    public String name() {
        return findFile().getFileName().toString();
    }

    @Override
    public String location() {
        return findFile().toString();
    }

    @Override
    public SourceContent readContent(long maxBytes) throws IOException {
        Path file = findFile();
        // The argument of Missing is the advice that the user sees.
        return Files.exists(file)
                ? new SourceContent.Text(read(file, maxBytes))
                : new SourceContent.Missing("aionctl apply -f FILE");
    }

    private static byte[] read(Path file, long maxBytes) throws IOException {
        try (var in = Files.newInputStream(file)) {
            // One byte over the limit is enough to report that the file is too large. The second bound is the maximum
            // size of an array.
            return in.readNBytes((int) Math.min(maxBytes + 1, Integer.MAX_VALUE - 8));
        }
    }

    @Override
    public void replace(byte[] content) throws ApplyException {
        Path file = findFile();
        try {
            Path targetFolder = AtomicFile.shared(file).folder();
            if (!Files.isWritable(targetFolder)) {
                throw new ApplyException(targetFolder
                        + " is not writable. If it is a mounted ConfigMap, edit the ConfigMap instead. Otherwise give AION's"
                        + " user write permission");
            }
            AtomicFile.shared(file).write(content);
        } catch (IOException e) {
            throw new ApplyException(file + " can't be replaced: " + e, e);
        }
    }

    @Override
    public void watch(Runnable onChange) {
        FolderWatch newWatch = new FolderWatch(
                FileSystems.getDefault()::newWatchService, folder, pollInterval, () -> notifyIfStable(onChange));
        watch = newWatch;
        newWatch.start();
    }

    /**
     * Calls {@code onChange} unless the content is still changing, because a partly written file can be valid YAML that
     * lacks microservices. Each further write triggers this method again.
     */
    private void notifyIfStable(Runnable onChange) {
        try {
            Path file = findFile();
            if (Files.exists(file)) {
                byte[] content = read(file, sizeLimitBytes);
                if (!Arrays.equals(content, stableContent)) {
                    Thread.sleep(DEBOUNCE_DELAY);
                    if (!Files.exists(file) || !Arrays.equals(content, read(file, sizeLimitBytes))) {
                        return;
                    }
                    stableContent = content;
                }
            }
        } catch (NoSuchFileException e) {
            log.debug("{} was replaced while it was being read", folder, e);
            return;
        } catch (IOException e) {
            // Call onChange anyway: it reads the file again, and reports the error to the user.
            log.debug("could not check the folder for changes; AION will read the file again and report any error", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        onChange.run();
    }

    @Override
    public void close() {
        FolderWatch currentWatch = watch;
        if (currentWatch != null) {
            currentWatch.close();
        }
    }
}
