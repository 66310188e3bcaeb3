package io.aion.broker.dead;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.GetResponse;
import com.rabbitmq.client.impl.AMQImpl;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Copies of dead letters in a temporary file, because AMQP can't read a message in the middle of a queue. The file has
 * no name, so it disappears when it is closed or the process dies. RabbitMQ keeps the originals.
 */
final class ParkedCopies {

    /** Unlike a {@code FileChannel}, this stays open when a reader's thread is interrupted. */
    private final RandomAccessFile file;

    /** The offset and length of each removed copy that is still readable. */
    private final List<long[]> removed = new ArrayList<>();

    private volatile long size;

    ParkedCopies(Path folder) throws IOException {
        Path path = Files.createTempFile(folder, ".dead-letters", null);
        file = new RandomAccessFile(path.toFile(), "rw");
        Files.delete(path);
    }

    /** Returns the file's size in bytes, which is also the offset of the next copy. */
    long size() {
        return size;
    }

    /** Appends a copy, and returns its length in bytes. */
    synchronized int append(Envelope envelope, AMQP.BasicProperties properties, byte[] body) throws IOException {
        long offset = size;
        file.seek(offset);
        file.writeUTF(envelope.getExchange());
        file.writeUTF(envelope.getRoutingKey());
        try {
            file.write(properties.toFrame(0, body.length).getPayload());
        } catch (IllegalArgumentException e) {
            // A property that is not valid UTF-8 may no longer fit. One such message must not hide the others.
            file.write(new AMQP.BasicProperties().toFrame(0, body.length).getPayload());
        }
        file.write(body);
        size = file.getFilePointer();
        return (int) (size - offset);
    }

    synchronized GetResponse read(long offset, int length) {
        byte[] bytes = new byte[length];
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            file.seek(offset);
            file.readFully(bytes);
            Envelope envelope = new Envelope(0, false, in.readUTF(), in.readUTF());
            var properties = (AMQP.BasicProperties) AMQImpl.readContentHeaderFrom(in);
            return new GetResponse(envelope, properties, in.readAllBytes(), 0);
        } catch (IOException e) {
            throw new UncheckedIOException("could not read the copy of a dead letter; try again", e);
        }
    }

    /** Leaves the copy readable, because a list that is being sent may still include it. */
    synchronized void markRemoved(long offset, int length) {
        removed.add(new long[] {offset, length});
    }

    /** Overwrites the removed copies with zeros. */
    synchronized void wipeRemoved() throws IOException {
        for (long[] copy : removed) {
            file.seek(copy[0]);
            file.write(new byte[(int) copy[1]]);
        }
        removed.clear();
    }

    synchronized void close() throws IOException {
        file.close();
    }
}
