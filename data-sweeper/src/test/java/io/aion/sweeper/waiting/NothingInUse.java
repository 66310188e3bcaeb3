package io.aion.sweeper.waiting;

/** No kanban needs any file. */
public final class NothingInUse implements FilesInUse {

    @Override
    public String useReason(long path) {
        return "";
    }

    @Override
    public String uncertaintyReason(long written) {
        return "";
    }

    @Override
    public String note() {
        return "";
    }
}
