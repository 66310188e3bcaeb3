package io.aion.replicator.store;

/** The size of the kanban log: the number of kanban, and their stored bytes after compression. */
public record LogSize(long kanbanCount, long bytes) {}
