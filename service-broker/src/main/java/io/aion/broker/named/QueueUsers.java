package io.aion.broker.named;

import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The microservices and RabbitMQ users that use a queue.
 *
 * @param readers the microservices that name it in {@code QUEUE_ORIGIN} or {@code QUEUE_FROM}
 * @param writers the microservices that name it in a {@code QUEUE_TO}
 * @param readAs the RabbitMQ users that read it
 * @param writtenAs the RabbitMQ users that write it
 */
public record QueueUsers(
        SortedSet<String> readers, SortedSet<String> writers, SortedSet<String> readAs, SortedSet<String> writtenAs) {

    static final QueueUsers NONE = new QueueUsers(emptySet(), emptySet(), emptySet(), emptySet());

    public QueueUsers {
        readers = unmodifiableCopy(readers);
        writers = unmodifiableCopy(writers);
        readAs = unmodifiableCopy(readAs);
        writtenAs = unmodifiableCopy(writtenAs);
    }

    static QueueUsers ofReader(String service, String user) {
        return new QueueUsers(setOf(service), emptySet(), setOf(user), emptySet());
    }

    static QueueUsers ofWriter(String service, String user) {
        return new QueueUsers(emptySet(), setOf(service), emptySet(), setOf(user));
    }

    QueueUsers merge(QueueUsers other) {
        return new QueueUsers(
                union(readers, other.readers),
                union(writers, other.writers),
                union(readAs, other.readAs),
                union(writtenAs, other.writtenAs));
    }

    /** Returns the microservices that read or write the queue. */
    public SortedSet<String> services() {
        return union(readers, writers);
    }

    /** Returns the RabbitMQ users that read or write the queue. */
    SortedSet<String> rabbitUsers() {
        return union(readAs, writtenAs);
    }

    private static SortedSet<String> emptySet() {
        return Collections.emptySortedSet();
    }

    /** Returns a set with this name, or an empty set if the name is empty. */
    private static SortedSet<String> setOf(String name) {
        return name.isEmpty() ? emptySet() : new TreeSet<>(Set.of(name));
    }

    private static SortedSet<String> union(Set<String> first, Set<String> second) {
        TreeSet<String> all = new TreeSet<>(first);
        all.addAll(second);
        return all;
    }

    private static SortedSet<String> unmodifiableCopy(SortedSet<String> names) {
        return Collections.unmodifiableSortedSet(new TreeSet<>(names));
    }
}
