package io.aion.sweeper.erase;

import io.aion.kanban.Kanban;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.ErasureResponse;
import io.aion.sweeper.rules.RuleScope;
import io.aion.sweeper.sweep.FileEraser;
import io.aion.sweeper.sweep.RetryReasons;
import io.aion.sweeper.watch.DataPaths;
import java.io.IOException;

/**
 * Asks AION's other services to erase personal data from rule states, parked kanban, static kanban and log lines.
 * Parked kanban are dead or unrouted kanban. Static kanban are values stored under a topic.
 *
 * <p>Each service returns the number of erased items in {@link ErasureResponse#gone}. If data remains, the service
 * gives the reason in {@link ErasureResponse#left}. Such a reason causes a retry, and so does a failed call.
 */
final class RemoteErasure {

    private final ErasureClient client;
    private final DataPaths dataPaths;
    private final FileEraser.ErasureRun fileRun;
    private final RetryReasons retryReasons;
    private long parkedCount;
    private long staticKanbanCount;
    private long logLineCount;
    private long ruleStateCount;

    RemoteErasure(ErasureClient client, DataPaths dataPaths, FileEraser.ErasureRun fileRun) {
        this.client = client;
        this.dataPaths = dataPaths;
        this.fileRun = fileRun;
        this.retryReasons = fileRun.retryReasons();
    }

    /** Erases the matching data in every service that is available. */
    void erase(ErasureCriteria criteria) {
        eraseParked(criteria);
        retryReasons.attempt(() -> {
            ruleStateCount += post(PersonalDataService.STATUS_KANBAN, ErasureCriteria.RULE_STATES_PATH, criteria)
                    .gone();
            staticKanbanCount += eraseStaticKanban(criteria);
        });
        retryReasons.attempt(
                () -> logLineCount += post(PersonalDataService.AVIS_BACKEND, ErasureCriteria.LOG_LINES_PATH, criteria)
                        .gone());
    }

    /** Erases only parked kanban, which would otherwise protect their files from deletion. */
    void eraseParked(ErasureCriteria criteria) {
        retryReasons.attempt(
                () -> parkedCount += post(PersonalDataService.SERVICE_BROKER, ErasureCriteria.PARKED_PATH, criteria)
                        .gone());
    }

    /**
     * Erases static kanban, and returns their number. First finds their files with a dry run, and deletes the files.
     * The kanban stay until all files are gone, because a retry could not find the files without the kanban.
     */
    private long eraseStaticKanban(ErasureCriteria criteria) throws IOException {
        ErasureResponse dryRunResult =
                post(PersonalDataService.STATUS_KANBAN, ErasureCriteria.STATIC_KANBAN_PATH, criteria.asDryRun());
        boolean allFilesDeleted = true;
        for (String path : dataPaths.pathsOf(Kanban.empty().withFiles(RuleScope.DATA, dryRunResult.files()), "")) {
            // Never delete an instance's whole folder, even if a kanban names it.
            allFilesDeleted &= !DataPaths.isBelowInstance(path) || fileRun.erasePath(path);
        }
        // Report files outside the data folder, where AION deletes nothing.
        fileRun.addUnerasable(dataPaths.noteIfOutsideData("", dryRunResult.files()));
        if (criteria.dryRun()) {
            return dryRunResult.gone();
        }
        return allFilesDeleted
                ? post(PersonalDataService.STATUS_KANBAN, ErasureCriteria.STATIC_KANBAN_PATH, criteria)
                        .gone()
                : 0;
    }

    private ErasureResponse post(PersonalDataService service, String path, ErasureCriteria criteria)
            throws IOException {
        ErasureResponse response = client.post(service, path, criteria, ErasureResponse.class);
        retryReasons.add(response.left());
        return response;
    }

    /** Returns the totals, including the given number of kanban that the caller erased from the log. */
    ErasedCounts counts(long kanbanCount) {
        return new ErasedCounts(
                fileRun.fileCount(),
                fileRun.totalBytes(),
                kanbanCount,
                parkedCount,
                staticKanbanCount,
                logLineCount,
                ruleStateCount);
    }
}
