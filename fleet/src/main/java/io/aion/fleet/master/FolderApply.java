package io.aion.fleet.master;

import io.aion.fleet.desired.Applied;
import io.aion.fleet.desired.ApplyException;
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
public final class FolderApply {

    private static final Logger LOG = LoggerFactory.getLogger(FolderApply.class);
    private static final int SHORT_HASH = 12;

    private final DesiredFile file;
    private final ProgramApply programs;
    private final ServicesDir servicesDir;
    private final DeliveredFiles delivered;
    private final ProgramStore store;

    public FolderApply(DesiredFile file, ProgramApply programs, ServicesDir servicesDir, DeliveredFiles delivered) {
        this.file = file;
        this.programs = programs;
        this.servicesDir = servicesDir;
        this.delivered = delivered;
        store = new ProgramStore(servicesDir.home());
    }

    /**
     * Previews what {@link #apply} would change.
     *
     * @param upload the ID of the manifest that a client has uploaded; empty for none
     */
    public Applied compare(byte[] text, String upload, boolean rollback) throws IOException {
        return withFileSteps(programs.compare(pinUpload(text, upload), rollback), plan(text, upload, rollback));
    }

    /**
     * Installs the files and calls {@link ProgramApply#apply}. Installs nothing if services.yml is rejected or was
     * changed concurrently.
     *
     * @param expected tests whether the current text is the one on which the new text is based
     */
    public synchronized Applied apply(
            byte[] text, String upload, boolean rollback, Predicate<byte[]> expected, Author author)
            throws ApplyException, IOException {
        byte[] pinned = pinUpload(text, upload);
        List<FileStep> steps = plan(text, upload, rollback);
        if (!steps.isEmpty() && expected.test(file.sourceText())) {
            Applied plan = programs.compare(pinned, rollback);
            if (plan.rejected()) {
                return plan;
            }
            try {
                delivered.execute(steps);
            } catch (IOException e) {
                throw new ApplyException("the files beside services.yml can't be written to " + servicesDir.folder()
                        + ": " + (e instanceof FileSystemException ? e.toString() : e.getMessage()));
            }
            // Also log the warnings, because on a worker device no user sees the result.
            steps.stream()
                    .filter(step -> step.action() == Action.KEEP)
                    .forEach(step -> LOG.warn("{}", keptWarning(step)));
        }
        return withFileSteps(programs.apply(pinned, rollback, expected, author), steps);
    }

    private static byte[] pinUpload(byte[] text, String upload) {
        return upload.isEmpty() ? text : ProgramPins.replace(text, Map.of(ProgramFolders.UPLOADED_FILES, upload));
    }

    /**
     * Plans the file changes. The files come from the upload, if there is one. Otherwise they come from the pins in the
     * text, if the text is from a master or is a rollback.
     */
    private List<FileStep> plan(byte[] text, String upload, boolean rollback) throws IOException {
        List<ProgramFile> offered = new ArrayList<>();
        Map<String, String> pins = ProgramPins.read(text);
        if (!upload.isEmpty()) {
            offered.addAll(store.readManifest(upload)
                    .orElseThrow(() -> new IOException("AION has no upload " + upload + "; apply the file again"))
                    .files());
        } else if (DevicePart.masterOf(text).isPresent()) {
            for (Map.Entry<String, String> pin : pins.entrySet()) {
                offered.addAll(fetchedFiles(pin.getKey(), pin.getValue()));
            }
        } else if (rollback && pins.get(ProgramFolders.UPLOADED_FILES) instanceof String id) {
            offered.addAll(files(id));
        }
        return offered.isEmpty() ? List.of() : delivered.plan(offered, servicesDir.namedBy(file.parseAccepted(text)));
    }

    /**
     * Returns the files of one pin that a worker device must install in {@code AION_SERVICES_DIR}. Data files are
     * always installed. A program is installed only for pods, because they see only that folder. A local process runs
     * the program from the store.
     */
    private List<ProgramFile> fetchedFiles(String name, String id) throws IOException {
        if (ProgramFolders.copiedPath(name).isPresent()) {
            return files(id);
        }
        return servicesDir.local() || !ProgramFolders.isInServicesDir(name)
                ? List.of()
                : files(id).stream()
                        .map(entry -> entry.withPrefix(Path.of(name).normalize().toString()))
                        .toList();
    }

    private List<ProgramFile> files(String id) throws IOException {
        return store.readManifest(id).map(ProgramManifest::files).orElse(List.of());
    }

    private static Applied withFileSteps(Applied applied, List<FileStep> steps) {
        List<Change> changes = new ArrayList<>(applied.changes());
        List<Fault> faults = new ArrayList<>(applied.faults());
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
                            step.before().substring(0, SHORT_HASH),
                            step.file().hash().substring(0, SHORT_HASH)));
                case KEEP -> faults.add(keptWarning(step));
                case SAME -> {}
            }
        }
        return applied.rejected() ? applied : applied.withChanges(changes).withFaults(faults);
    }

    private static Fault keptWarning(FileStep step) {
        return new Fault(
                Fault.Severity.WARNING,
                "services.yml",
                1,
                1,
                step.file().path() + " was written or changed on the device, so AION keeps that one",
                "to replace it, delete it in the device's AION_SERVICES_DIR and apply again");
    }
}
