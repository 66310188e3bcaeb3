package io.aion.replicator.store;

/** How much is stored: kanban, and the compressed bytes of their buckets. */
public record Extent(long kanban, long bytes) {}
