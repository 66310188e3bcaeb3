package io.aion.sweeper.erase;

import io.aion.kanban.Kanban;
import io.aion.spring.erase.Erased;
import io.aion.spring.erase.Wanted;
import io.aion.sweeper.rules.RuleScope;
import io.aion.sweeper.sweep.FileEraser;
import io.aion.sweeper.sweep.RemainingReasons;
import io.aion.sweeper.watch.DataPaths;
import java.io.IOException;

/** Has states of rules, parked kanban, static kanban and lines of logs erased, each by the service that keeps them. */
final class RemoteErasure {

    private final ErasureClient keepers;
    private final DataPaths data;
    private final FileEraser.Look files;
    private final RemainingReasons left;
    private long parked;
    private long statics;
    private long lines;
    private long states;

    RemoteErasure(ErasureClient keepers, DataPaths data, FileEraser.Look files) {
        this.keepers = keepers;
        this.data = data;
        this.files = files;
        this.left = files.left();
    }

    /** Erases what is wanted, wherever that can be done now. */
    void erase(Wanted wanted) {
        parked(wanted);
        left.attempt(() -> {
            states += ask(Keeper.STATUS_KANBAN, Wanted.RULES, wanted).gone();
            statics += statics(wanted);
        });
        left.attempt(
                () -> lines += ask(Keeper.AVIS_BACKEND, Wanted.LINES, wanted).gone());
    }

    /** Parked kanban alone: while one is parked, its files stay. */
    void parked(Wanted wanted) {
        left.attempt(() ->
                parked += ask(Keeper.SERVICE_BROKER, Wanted.PARKED, wanted).gone());
    }

    /** Only they know their files, so these go first. */
    private long statics(Wanted wanted) throws IOException {
        Erased found = ask(Keeper.STATUS_KANBAN, Wanted.STATIC, wanted.counted());
        boolean free = true;
        for (String path : data.files(Kanban.empty().withFiles(RuleScope.DATA, found.files()), "")) {
            free &= !DataPaths.single(path) || files.named(path);
        }
        files.remains(data.outside("", found.files()));
        if (wanted.dryRun()) {
            return found.gone();
        }
        return free ? ask(Keeper.STATUS_KANBAN, Wanted.STATIC, wanted).gone() : 0;
    }

    private Erased ask(Keeper keeper, String path, Wanted wanted) throws IOException {
        Erased erased = keepers.ask(keeper, path, wanted, Erased.class);
        left.add(erased.left());
        return erased;
    }

    /** What has gone, or would, with what the caller has erased. */
    ErasedCounts gone(long kanban) {
        return new ErasedCounts(files.files(), files.bytes(), kanban, parked, statics, lines, states);
    }
}
