package io.aion.sweeper.sweep;

import io.aion.spring.AtomicFile;
import io.aion.sweeper.files.KeptFiles;
import io.aion.sweeper.files.RulesSource;
import io.aion.sweeper.waiting.NothingInUse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;

/** Creates sweepers for a device on which no kanban uses a file. */
final class Sweepers {

    private Sweepers() {}

    static Sweeper of(Path home, SweepSettings settings, Clock clock) throws IOException {
        Path own = home.resolve("Data/.sweeper");
        return new Sweeper(
                home,
                own,
                settings,
                new RulesSource(
                        home.resolve("config/data-sweeper.yml"),
                        new AtomicFile(own.resolve("rules.yml")),
                        settings.minAge()),
                new KeptFiles(home, new AtomicFile(own.resolve("kept"))),
                new NothingInUse(),
                clock);
    }
}
