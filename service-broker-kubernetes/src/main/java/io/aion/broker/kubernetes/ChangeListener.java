package io.aion.broker.kubernetes;

import io.fabric8.kubernetes.client.informers.ResourceEventHandler;

/**
 * Runs a callback on every informer event, including an empty initial list. The current state is in the informer's
 * store.
 */
record ChangeListener<T>(Runnable changed) implements ResourceEventHandler<T> {

    @Override
    public void onAdd(T object) {
        changed.run();
    }

    @Override
    public void onUpdate(T oldObject, T newObject) {
        changed.run();
    }

    @Override
    public void onDelete(T object, boolean finalStateUnknown) {
        changed.run();
    }

    @Override
    public void onNothing() {
        changed.run();
    }
}
