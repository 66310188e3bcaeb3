package io.aion.spring.client;

import io.aion.client.SendHook.Publication;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Defers the kanban sent in a transaction, and publishes them after it commits. */
final class SendAfterCommit implements TransactionSynchronization {

    /**
     * How long to wait for all publisher confirms. It is long enough for a RabbitMQ restart. After a timeout, the
     * client keeps retrying in the background.
     */
    private static final int CONFIRM_TIMEOUT_SECONDS = 10;

    private final List<Publication> publications = new ArrayList<>();
    /**
     * The number of publications at each savepoint. A savepoint that was created before the first publication is
     * absent, and counts as 0.
     */
    private final Map<Object, Integer> countBySavepoint = new HashMap<>();

    private SendAfterCommit() {}

    /** Defers a publication until the current transaction commits. Returns false if this thread has no transaction. */
    static boolean tryDefer(Publication publication) {
        boolean hasTransaction = TransactionSynchronizationManager.isActualTransactionActive()
                && TransactionSynchronizationManager.isSynchronizationActive();
        if (hasTransaction) {
            forCurrentTransaction().publications.add(publication);
        }
        return hasTransaction;
    }

    /** Flushes the pending changes of a {@code @Transactional} method, so that entities have their generated values. */
    static void flushTransaction() {
        try {
            TransactionStatus status = TransactionAspectSupport.currentTransactionStatus();
            if (status.hasTransaction() && !status.isReadOnly() && !status.isRollbackOnly()) {
                status.flush();
            }
        } catch (NoTransactionException e) {
            // The method is proxied for another reason, and has no transaction.
        }
    }

    private static SendAfterCommit forCurrentTransaction() {
        for (TransactionSynchronization registered : TransactionSynchronizationManager.getSynchronizations()) {
            if (registered instanceof SendAfterCommit existing) {
                return existing;
            }
        }
        SendAfterCommit created = new SendAfterCommit();
        TransactionSynchronizationManager.registerSynchronization(created);
        return created;
    }

    @Override
    public void savepoint(Object savepoint) {
        countBySavepoint.put(savepoint, publications.size());
    }

    @Override
    public void savepointRollback(Object savepoint) {
        publications
                .subList(countBySavepoint.getOrDefault(savepoint, 0), publications.size())
                .clear();
    }

    /**
     * Publishes the kanban if the transaction has committed. Spring logs any exception from this method.
     *
     * <p>{@code afterCommit} would not work here: if another {@code afterCommit} callback sends a kanban, Spring no
     * longer calls that method on this object.
     */
    @Override
    public void afterCompletion(int status) {
        if (status != STATUS_COMMITTED) {
            return;
        }
        try {
            CompletableFuture<?>[] confirms = new CompletableFuture<?>[publications.size()];
            for (int i = 0; i < confirms.length; i++) {
                confirms[i] = publications.get(i).publish();
            }
            CompletableFuture.allOf(confirms).get(CONFIRM_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(
                    "the transaction was committed, but the thread was interrupted while sending its kanban. They may not have been delivered",
                    e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException(
                    "the transaction was committed, but RabbitMQ did not confirm the kanban sent in it. They may not have been delivered",
                    e);
        }
    }
}
