package io.aion.replicator.store;

import java.util.List;
import org.bson.Document;

/** For tests that look into their documents, or change them. */
public final class Documents {
    private Documents() {}

    public static void write(KanbanStore store, List<Document> documents) {
        store.write(documents.stream()
                .map(one -> new KanbanDocument(RawKanban.of(one), ""))
                .toList());
    }
}
