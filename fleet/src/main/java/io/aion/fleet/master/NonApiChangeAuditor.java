package io.aion.fleet.master;

import io.aion.fleet.desired.Author;
import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.Revision;
import io.aion.services.DevicePart;
import io.aion.spring.AionHome;
import io.aion.spring.AtomicFile;
import io.aion.spring.audit.AuditEntry;
import io.aion.spring.audit.AuditLog;
import java.io.IOException;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes audit entries for changes that no API request records: upgrades of this device or its workers, and a
 * services.yml that was edited or rolled back.
 */
public record NonApiChangeAuditor(AuditLog auditLog, AionHome home) {

    private static final Logger LOG = LoggerFactory.getLogger(NonApiChangeAuditor.class);
    /** The values of {@link Author#via} for an edited file, a rolled-back roll-out, and the original AION's aionctl. */
    private static final Set<String> NON_API_SOURCES = Set.of("file", "rollout", "original");

    /** Records AION's version if it differs from that of the last start. */
    public void recordVersion(String version) {
        rememberAndNotify(
                ".version",
                version,
                previous -> auditLog.add(
                        previous.isEmpty() ? "begin" : "upgrade",
                        "",
                        "AION",
                        previous.isEmpty() ? version : previous + " to " + version,
                        AuditEntry.DONE));
    }

    /** Records the revisions of this file from now on. */
    public void watch(DesiredFile file) {
        file.onRevision(revision -> {
            recordRevision(revision);
            recordWorkerUpgrade(file, revision.author());
        });
    }

    /**
     * Records that services.yml requests another AION version for the workers. The entry includes the content ID of the
     * folder with the AION archives, because a new archive in the same folder is a new request.
     */
    private void recordWorkerUpgrade(DesiredFile file, Author author) {
        String requestedAion = file.workerParts().values().stream()
                .map(DevicePart::file)
                .flatMap(part -> part.releaseId().map(id -> "the AION in " + part.aionArchives() + ", " + id).stream())
                .findFirst()
                .orElse("their installed AION");
        rememberAndNotify(".ordered", requestedAion, previous -> {
            if (!previous.isEmpty()) {
                auditLog.add("upgrade", author.name(), author.via(), "workers to " + requestedAion, "ordered");
            }
        });
    }

    private void recordRevision(Revision revision) {
        if (NON_API_SOURCES.contains(revision.author().via())) {
            rememberAndNotify(
                    ".revision",
                    revision.id(),
                    _ -> auditLog.add(
                            "apply",
                            revision.author().name(),
                            revision.author().via(),
                            "revision " + revision.id(),
                            AuditEntry.DONE));
        }
    }

    /**
     * Remembers a value in the file {@code audit/<fileName>}. If the value has changed, calls {@code onChange} with the
     * previous value, which is empty the first time.
     */
    private void rememberAndNotify(String fileName, String value, Consumer<String> onChange) {
        AtomicFile valueFile = new AtomicFile(home.root().resolve("audit").resolve(fileName));
        try {
            String previous = valueFile.read();
            if (!previous.equals(value)) {
                onChange.accept(previous);
                valueFile.write(value);
            }
        } catch (IOException e) {
            LOG.warn("{} can't be saved, so the audit log may miss or duplicate a change: {}", valueFile, e.toString());
        }
    }
}
