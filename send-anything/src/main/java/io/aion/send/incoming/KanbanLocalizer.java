package io.aion.send.incoming;

import com.rabbitmq.client.AMQP;
import io.aion.cache.PayloadPolicy;
import io.aion.cache.Payloads;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.KanbanLimits;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.message.TrailHeaders;
import io.aion.send.files.IncomingFileStore;
import io.aion.send.plan.TransferPaths;
import io.aion.send.protocol.Frame;
import io.aion.send.protocol.MessagePropertiesCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Rewrites the paths and timestamps of a kanban from another device, so that they are valid on this device.
 *
 * @param fileStore locates the received files
 */
record KanbanLocalizer(IncomingFileStore fileStore) {

    /**
     * Returns the kanban's body with local paths.
     *
     * @param senderName the sending device
     * @param owner the receiving instance, {@code <service>_<number>}
     * @param readers the number of instances that will read the payloads
     * @throws IllegalStateException if the files no longer exist, so that the sender must resend them
     */
    byte[] localizeBody(
            String senderName,
            Frame.KanbanMessage message,
            AMQP.BasicProperties properties,
            String owner,
            int readers) {
        if (!message.hasPaths()) {
            return message.body();
        }
        KanbanCodec.DecodedBody decoded =
                KanbanCodec.decode(properties.getContentType(), message.body(), KanbanLimits.GRPC);
        // A "foreign" body is not in the kanban format, so it has no paths to rewrite.
        if (decoded.foreign()) {
            return message.body();
        }
        Kanban kanban = decoded.kanban();
        // fileOwner names the instance whose folder received the files. It is empty if no files were transferred.
        if (message.fileOwner().isEmpty()) {
            String folder = fileStore.instanceFolder(owner).toString();
            return KanbanCodec.withPaths(
                    properties.getContentType(), message.body(), folder, kanban.fileList(), Map.of());
        }
        if (!TransferPaths.isFolderName(message.fileOwner())) {
            throw new KanbanRefused("'" + message.fileOwner()
                    + "' is not a valid folder name, so the receiving device cannot locate the kanban's files");
        }
        String id = properties.getMessageId() == null ? "" : properties.getMessageId();
        Path folder = kanban.fileList().isEmpty()
                ? fileStore.instanceFolder(message.fileOwner())
                : fileStore.destination(
                        message.fileOwner(), IncomingFileStore.transferKey(senderName, message.queue(), id));
        List<Path> files = TransferPaths.relativePaths(kanban.dataPath(), kanban.fileList()).stream()
                .map(folder::resolve)
                .toList();
        checkFilesExist(files, message.fileOwner(), folder);
        return KanbanCodec.withPaths(
                properties.getContentType(),
                message.body(),
                folder.toString(),
                files.stream().map(Path::toString).toList(),
                Payloads.inFilesOf(message.fileOwner(), kanban, sent -> readersOfCopy(sent, message, owner, readers)));
    }

    /**
     * Returns the reader count of a payload's copy. The sender's count normally stands for its own receivers, which do
     * not all read this copy. That count still applies here if it exceeds them, or if the receiving program may forward
     * the payload to several others, because an older client or gRPC can't raise it. A count that is too high only
     * leaves the copy to the data-sweeper.
     */
    private int readersOfCopy(int sentReaders, Frame.KanbanMessage message, String owner, int localReaders) {
        int counted = message.properties().get(MessagePropertiesCodec.RECEIVERS) instanceof Integer count ? count : 1;
        Path home = fileStore.instanceFolder(owner).resolve("../..").normalize();
        int nextReaders = PayloadPolicy.read(home, owner).receivers(Kanban.empty());
        boolean applies = sentReaders > 1 && (sentReaders > counted || nextReaders > 1);
        return Math.max(localReaders, applies ? Math.max(sentReaders, nextReaders) : 1);
    }

    /**
     * Returns the headers with the send time set to now, so that the time spent waiting on the other device does not
     * count as local latency. The start and end times of the producing handler are shifted by the same amount.
     *
     * @param nowMicros microseconds since the epoch
     */
    static Map<String, Object> localizeHeaders(Map<String, Object> headers, long nowMicros) {
        Map<String, Object> localHeaders = new HashMap<>(headers);
        localHeaders.put(TrailHeaders.SENT, nowMicros);
        if (headers.get(TrailHeaders.SENT) instanceof Number sent) {
            for (String timeHeader : List.of(TrailHeaders.ENTERED, TrailHeaders.LEFT)) {
                if (headers.get(timeHeader) instanceof Number remoteTime) {
                    localHeaders.put(timeHeader, nowMicros - (sent.longValue() - remoteTime.longValue()));
                }
            }
        }
        return localHeaders;
    }

    /**
     * Gives a new ID to this device's copy of a kanban that was sent to several devices. The copy becomes a child of
     * the original. Output IDs are derived from input IDs, so without this, all devices would produce outputs with the
     * same ID. A microservice that collects these outputs would drop them as duplicates.
     */
    static AMQP.BasicProperties withOwnId(AMQP.BasicProperties properties, String device) {
        String id = String.valueOf(properties.getMessageId());
        Map<String, Object> headers = new HashMap<>(properties.getHeaders());
        headers.put(TrailHeaders.PARENT, id);
        return properties
                .builder()
                .messageId(KanbanId.derive(id, device, 0, 0))
                .correlationId(Objects.requireNonNullElse(properties.getCorrelationId(), id))
                .headers(headers)
                .build();
    }

    /**
     * Verifies that the files still exist. The data-sweeper may have deleted them while the kanban waited for a full
     * queue.
     */
    private void checkFilesExist(List<Path> files, String owner, Path folder) {
        if (files.stream().allMatch(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS))) {
            return;
        }
        try {
            fileStore.forget(owner, String.valueOf(folder.getFileName()));
        } catch (IOException e) {
            throw new IllegalStateException(
                    "the kanban's files were deleted on the receiving device before delivery, and that device could not reset the transfer to receive them again",
                    e);
        }
        throw new IllegalStateException("the kanban's files no longer exist");
    }
}
