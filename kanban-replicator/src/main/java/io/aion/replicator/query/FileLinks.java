package io.aion.replicator.query;

import io.aion.replicator.store.StoredKanban;
import io.aion.spring.DataLinks;
import java.util.List;

/** Creates download links for the files of a logged kanban. */
public final class FileLinks {

    /** The maximum number of links per kanban. */
    static final int MAX_LINKS = 100;

    private final DataLinks links;

    public FileLinks(DataLinks links) {
        this.links = links;
    }

    /** A file of a kanban, with its name from {@code fileList} and its download link. */
    record KanbanFile(String name, String link) {}

    List<KanbanFile> filesOf(StoredKanban kanban) {
        return kanban.fileList().stream()
                .limit(MAX_LINKS)
                .map(name -> new KanbanFile(name, links.urlFor(resolvePath(kanban, name))))
                .toList();
    }

    /** Resolves a relative name against {@code dataPath}, or else against the instance's folder in {@code Data}. */
    private static String resolvePath(StoredKanban kanban, String name) {
        if (name.startsWith("/")) {
            return name;
        }
        String folder =
                kanban.dataPath().isEmpty() ? kanban.service() + "_" + kanban.instanceNumber() : kanban.dataPath();
        return folder + "/" + name;
    }
}
