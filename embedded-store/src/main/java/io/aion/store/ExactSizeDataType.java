package io.aion.store;

import java.nio.ByteBuffer;
import org.h2.mvstore.WriteBuffer;
import org.h2.mvstore.type.BasicDataType;
import org.h2.mvstore.type.DataType;

/**
 * Wraps an H2 data type so that it reports exact sizes. Unless both the key type and the value type do so, H2 estimates
 * a page's size, and may put many large documents on one page.
 */
final class ExactSizeDataType<T> extends BasicDataType<T> {

    private final DataType<T> delegate;

    ExactSizeDataType(DataType<T> delegate) {
        this.delegate = delegate;
    }

    @Override
    public boolean isMemoryEstimationAllowed() {
        return false;
    }

    @Override
    public int getMemory(T value) {
        return delegate.getMemory(value);
    }

    @Override
    public int compare(T first, T second) {
        return delegate.compare(first, second);
    }

    @Override
    public void write(WriteBuffer out, T value) {
        delegate.write(out, value);
    }

    @Override
    public T read(ByteBuffer in) {
        return delegate.read(in);
    }

    @Override
    public T[] createStorage(int size) {
        return delegate.createStorage(size);
    }
}
