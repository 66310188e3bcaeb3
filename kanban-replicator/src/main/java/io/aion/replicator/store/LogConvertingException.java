package io.aion.replicator.store;

import org.springframework.dao.TransientDataAccessException;

/**
 * Thrown while the log of an earlier AION version is still being migrated to buckets, because a result would be
 * incomplete.
 */
public final class LogConvertingException extends TransientDataAccessException {

    LogConvertingException() {
        super(
                "AION is converting the kanban log from an earlier version's format. No kanban is lost; try again in a few minutes");
    }
}
