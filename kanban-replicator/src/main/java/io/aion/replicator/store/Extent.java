package io.aion.replicator.store;

/** How much is stored: kanban, and their bytes, which are compressed for those in buckets. */
public record Extent(long kanban, long bytes) {}
