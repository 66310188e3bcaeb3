package io.aion.replicator.store;

import java.util.List;
import org.bson.Document;

/** Writes BSON documents to a store, for tests that inspect or modify the documents. */
public final class Documents {
    private Documents() {}

    public static void write(KanbanStore store, List<Document> documents) {
        store.write(documents.stream()
                .map(one -> new KanbanDocument(RawKanban.of(one), ""))
                .toList());
    }
}
