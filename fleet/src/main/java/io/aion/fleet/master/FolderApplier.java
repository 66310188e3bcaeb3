package io.aion.fleet.master;

import io.aion.fleet.desired.ApplyException;
import io.aion.fleet.desired.ApplyResult;
import io.aion.fleet.desired.Author;
import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.ServicesDir;
import io.aion.fleet.programs.DeliveredFiles;
import io.aion.fleet.programs.DeliveredFiles.Action;
import io.aion.fleet.programs.DeliveredFiles.FileStep;
import io.aion.programs.ProgramManifest;
import io.aion.programs.ProgramManifest.ProgramFile;
import io.aion.services.DevicePart;
import io.aion.services.Fault;
import io.aion.services.ProgramFolders;
import io.aion.services.ProgramPins;
import io.aion.services.change.Change;
import io.aion.spring.programs.ProgramStore;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a services.yml together with its accompanying files, which come from the {@link ProgramStore}. The store
 * holds the files that aionctl has uploaded, that a worker device has fetched from its master, or that belong to an
 * earlier revision. A <em>pin</em> is a comment in services.yml that records the version of such files.
 */
public final class FolderApplier {

    private static final Logger LOG = LoggerFactory.getLogger(FolderApplier.class);
    private static final int SHORT_HASH_LENGTH = 12;

    private final DesiredFile desiredFile;
    private final ProgramApplier programApplier;
    private final ServicesDir servicesDir;
    private final DeliveredFiles deliveredFiles;
    private final ProgramStore store;

    public FolderApplier(
            DesiredFile desiredFile,
            ProgramApplier programApplier,
            ServicesDir servicesDir,
            DeliveredFiles deliveredFiles) {
        this.desiredFile = desiredFile;
        this.programApplier = programApplier;
        this.servicesDir = servicesDir;
        this.deliveredFiles = deliveredFiles;
        store = new ProgramStore(servicesDir.home());
    }

    /**
     * Previews what {@link #apply} would change.
     *
     * @param uploadId the ID of the manifest that a client has uploaded; empty for none
     */
    public ApplyResult preview(byte[] text, String uploadId, boolean isRollback) throws IOException {
        return withFileSteps(
                programApplier.preview(pinUpload(text, uploadId), isRollback),
                planFileSteps(text, uploadId, isRollback));
    }

    /**
     * Installs the files and calls {@link ProgramApplier#apply}. Installs nothing if services.yml is rejected or was
     * changed concurrently.
     *
     * @param isExpectedText tests whether the current text is the one on which the new text is based
     */
    public synchronized ApplyResult apply(
            byte[] text, String uploadId, boolean isRollback, Predicate<byte[]> isExpectedText, Author author)
            throws ApplyException, IOException {
        byte[] pinnedText = pinUpload(text, uploadId);
        List<FileStep> steps = planFileSteps(text, uploadId, isRollback);
        if (!steps.isEmpty() && isExpectedText.test(desiredFile.sourceText())) {
            ApplyResult preview = programApplier.preview(pinnedText, isRollback);
            if (preview.wasRejected()) {
                return preview;
            }
            try {
                deliveredFiles.execute(steps);
            } catch (IOException e) {
                throw new ApplyException(
                        "the files that accompany services.yml can't be written to " + servicesDir.folder() + ": "
                                + (e instanceof FileSystemException ? e.toString() : e.getMessage()));
            }
            // Also log the warnings, because on a worker device no user sees the result.
            steps.stream().filter(FileStep::needsWarning).forEach(step -> LOG.warn("{}", keptFileWarning(step)));
        }
        return withFileSteps(programApplier.apply(pinnedText, isRollback, isExpectedText, author), steps);
    }

    private static byte[] pinUpload(byte[] text, String uploadId) {
        return uploadId.isEmpty() ? text : ProgramPins.replace(text, Map.of(ProgramFolders.UPLOADED_FILES, uploadId));
    }

    /**
     * Plans the file changes. The files come from the upload, if there is one. Otherwise they come from the pins in the
     * text, if the text is from a master or is a rollback.
     */
    private List<FileStep> planFileSteps(byte[] text, String uploadId, boolean isRollback) throws IOException {
        List<ProgramFile> offeredFiles = new ArrayList<>();
        Map<String, String> pins = ProgramPins.read(text);
        if (!uploadId.isEmpty()) {
            offeredFiles.addAll(store.readManifest(uploadId)
                    .orElseThrow(() -> new IOException(
                            "the upload " + uploadId + " was not found on the device; run 'aionctl apply' again"))
                    .files());
        } else if (DevicePart.masterOf(text).isPresent()) {
            for (Map.Entry<String, String> pin : pins.entrySet()) {
                offeredFiles.addAll(filesToInstall(pin.getKey(), pin.getValue()));
            }
        } else if (isRollback && pins.get(ProgramFolders.UPLOADED_FILES) instanceof String id) {
            offeredFiles.addAll(manifestFiles(id));
        }
        return offeredFiles.isEmpty()
                ? List.of()
                : deliveredFiles.plan(offeredFiles, servicesDir.filesToUploadFor(desiredFile.parseAccepted(text)));
    }

    /**
     * Returns the files of one pin that a worker device must install in {@code AION_SERVICES_DIR}. Data files are
     * always installed. A program is installed only for pods, because they see only that folder. A local process runs
     * the program from the store.
     */
    private List<ProgramFile> filesToInstall(String pinName, String manifestId) throws IOException {
        if (ProgramFolders.copiedPath(pinName).isPresent()) {
            return manifestFiles(manifestId);
        }
        return servicesDir.runsLocalProcesses() || !ProgramFolders.isInServicesDir(pinName)
                ? List.of()
                : manifestFiles(manifestId).stream()
                        .map(entry ->
                                entry.withPrefix(Path.of(pinName).normalize().toString()))
                        .toList();
    }

    private List<ProgramFile> manifestFiles(String manifestId) throws IOException {
        return store.readManifest(manifestId).map(ProgramManifest::files).orElse(List.of());
    }

    private static ApplyResult withFileSteps(ApplyResult result, List<FileStep> steps) {
        List<Change> changes = new ArrayList<>(result.changes());
        List<Fault> faults = new ArrayList<>(result.faults());
        for (FileStep step : steps) {
            String path = step.file().path();
            switch (step.action()) {
                case ADD -> changes.add(new Change(Change.Kind.ADDED, "file", path, "", "", ""));
                case DELETE -> changes.add(new Change(Change.Kind.REMOVED, "file", path, "", "", ""));
                case REPLACE ->
                    changes.add(new Change(
                            Change.Kind.CHANGED,
                            "file",
                            path,
                            "content",
                            step.existingHash().substring(0, SHORT_HASH_LENGTH),
                            step.file().hash().substring(0, SHORT_HASH_LENGTH)));
                case KEEP, LEAVE -> faults.add(keptFileWarning(step));
                case SAME -> {}
            }
        }
        return result.wasRejected() ? result : result.with(faults, changes);
    }

    private static Fault keptFileWarning(FileStep step) {
        return Fault.warning(
                1,
                step.file().path() + " was written or changed on the device, so AION does not overwrite or remove it",
                step.action() == Action.KEEP
                        ? "to replace the file, delete it from the device's AION_SERVICES_DIR and run 'aionctl apply' again"
                        : "if the file is no longer needed, delete it from the device's AION_SERVICES_DIR");
    }
}
