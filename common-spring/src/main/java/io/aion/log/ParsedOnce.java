package io.aion.log;

import java.lang.ref.WeakReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the first follower has made of a body, for the others of its process. They come within a moment. The reference is weak, because
 * backlogs are limited by the bytes of their bodies, and parsed ones take many times that.
 */
final class ParsedOnce<T> {

    private volatile @Nullable WeakReference<T> known;

    T get(Supplier<T> parser) {
        WeakReference<T> reference = known;
        T value = reference == null ? null : reference.get();
        if (value == null) {
            value = parser.get();
            known = new WeakReference<>(value);
        }
        return value;
    }
}
