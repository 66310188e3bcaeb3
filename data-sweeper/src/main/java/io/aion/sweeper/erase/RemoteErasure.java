package io.aion.sweeper.erase;

import io.aion.kanban.Kanban;
import io.aion.spring.erase.Erased;
import io.aion.spring.erase.Wanted;
import io.aion.sweeper.rules.RuleScope;
import io.aion.sweeper.sweep.FileEraser;
import io.aion.sweeper.sweep.RemainingReasons;
import io.aion.sweeper.watch.DataPaths;
import java.io.IOException;

/**
 * Asks AION's other services to erase personal data: rule states, parked (dead or unrouted) kanban, static kanban
 * (stored values) and log lines. Each service answers with the number of erased items ({@link Erased#gone}), and with
 * the reason why any remain ({@link Erased#left}). Those reasons and any failures are collected, and cause a retry.
 */
final class RemoteErasure {

    private final ErasureClient client;
    private final DataPaths data;
    private final FileEraser.ErasureRun files;
    private final RemainingReasons reasons;
    private long parked;
    private long statics;
    private long lines;
    private long states;

    RemoteErasure(ErasureClient client, DataPaths data, FileEraser.ErasureRun files) {
        this.client = client;
        this.data = data;
        this.files = files;
        this.reasons = files.retryReasons();
    }

    /** Erases the matching data in every service that is available. */
    void erase(Wanted wanted) {
        eraseParked(wanted);
        reasons.attempt(() -> {
            states += post(PersonalDataService.STATUS_KANBAN, Wanted.RULE_STATES_PATH, wanted)
                    .gone();
            statics += eraseStatics(wanted);
        });
        reasons.attempt(() -> lines +=
                post(PersonalDataService.AVIS_BACKEND, Wanted.LOG_LINES_PATH, wanted).gone());
    }

    /** Erases only parked kanban, which would otherwise protect their files from deletion. */
    void eraseParked(Wanted wanted) {
        reasons.attempt(() -> parked +=
                post(PersonalDataService.SERVICE_BROKER, Wanted.PARKED_PATH, wanted).gone());
    }

    /**
     * Erases static kanban, and returns their number. First finds their files with a dry run, and deletes the files.
     * The kanban stay until all files are gone, because a retry could not find the files without the kanban.
     */
    private long eraseStatics(Wanted wanted) throws IOException {
        Erased found = post(PersonalDataService.STATUS_KANBAN, Wanted.STATIC_KANBAN_PATH, wanted.asDryRun());
        boolean filesGone = true;
        for (String path : data.files(Kanban.empty().withFiles(RuleScope.DATA, found.files()), "")) {
            // Never delete an instance's whole folder, even if a kanban names it.
            filesGone &= !DataPaths.isBelowInstance(path) || files.erasePath(path);
        }
        // Report files outside the data folder, where AION deletes nothing.
        files.remains(data.outsideNote("", found.files()));
        if (wanted.dryRun()) {
            return found.gone();
        }
        return filesGone
                ? post(PersonalDataService.STATUS_KANBAN, Wanted.STATIC_KANBAN_PATH, wanted).gone()
                : 0;
    }

    private Erased post(PersonalDataService service, String path, Wanted wanted) throws IOException {
        Erased erased = client.post(service, path, wanted, Erased.class);
        reasons.add(erased.left());
        return erased;
    }

    /** Returns the totals, including the given number of kanban that the caller erased from the log. */
    ErasedCounts counts(long kanban) {
        return new ErasedCounts(files.files(), files.bytes(), kanban, parked, statics, lines, states);
    }
}
