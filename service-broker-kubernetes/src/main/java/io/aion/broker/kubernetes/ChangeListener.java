package io.aion.broker.kubernetes;

import io.fabric8.kubernetes.client.informers.ResourceEventHandler;

/**
 * Runs a callback on every informer event, including an empty initial list. The current state is in the informer's
 * store.
 */
record ChangeListener<T>(Runnable onChange) implements ResourceEventHandler<T> {

    @Override
    public void onAdd(T object) {
        onChange.run();
    }

    @Override
    public void onUpdate(T oldObject, T newObject) {
        onChange.run();
    }

    @Override
    public void onDelete(T object, boolean finalStateUnknown) {
        onChange.run();
    }

    @Override
    public void onNothing() {
        onChange.run();
    }
}
