package io.aion.send;

import io.aion.messaging.message.Micros;
import io.aion.send.api.TransferList;
import io.aion.send.api.TransferList.DeviceView;
import io.aion.send.outgoing.DeviceSenderStatus;
import io.aion.send.outgoing.DeviceSenders;
import io.aion.send.transfer.Transfers;
import io.aion.spring.AionMeter;
import io.aion.spring.BoundedMeters;
import io.aion.spring.MeterSource;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Exports the figures of {@link TransferList} as metrics per device. */
final class TransferMeters implements MeterSource {

    private static final double MICROS_PER_SECOND = 1e6;

    private final TransferList transferList;
    private final DeviceSenders senders;
    private final Transfers transfers;
    private final Clock clock;
    private final MeterRegistry registry;
    private final BoundedMeters<String> meters;
    /**
     * The send time of the oldest waiting kanban per device, in microseconds. If no kanban has been in flight, it is
     * the time when the backlog was first seen.
     */
    private final Map<String, Long> oldestSentMicros = new HashMap<>();

    private volatile Map<String, DeviceView> figuresByDevice = Map.of();
    private volatile Map<String, Double> backlogAgeSeconds = Map.of();

    TransferMeters(
            TransferList transferList,
            DeviceSenders senders,
            Transfers transfers,
            Clock clock,
            MeterRegistry registry,
            int maxDevices) {
        this.transferList = transferList;
        this.senders = senders;
        this.transfers = transfers;
        this.clock = clock;
        this.registry = registry;
        meters = new BoundedMeters<>(registry, "devices", maxDevices, this::createMeters);
    }

    @Override
    public void refresh() {
        figuresByDevice = transferList.listDevices().stream()
                .collect(Collectors.toUnmodifiableMap(DeviceView::device, Function.identity()));
        Map<String, DeviceSenderStatus> senderStatuses = senders.statuses();
        long nowMicros = Micros.now(clock);
        oldestSentMicros.keySet().retainAll(figuresByDevice.keySet());
        figuresByDevice.forEach((name, device) -> {
            DeviceSenderStatus status = senderStatuses.get(name);
            // Null means that the queue length is unknown. In that case, an idle sender keeps its previous time.
            Long queueLength = device.queued();
            if (status != null && status.isBusy()) {
                oldestSentMicros.put(name, Math.min(nowMicros, status.oldestSentMicros()));
            } else if (queueLength != null && queueLength > 0) {
                // Nothing is in flight while the device is unreachable, so the oldest kanban stays the same.
                oldestSentMicros.putIfAbsent(name, nowMicros);
            } else if (queueLength != null) {
                oldestSentMicros.remove(name);
            }
        });
        backlogAgeSeconds = oldestSentMicros.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, entry -> Math.max(0, nowMicros - entry.getValue()) / MICROS_PER_SECOND));
        meters.update(figuresByDevice.keySet().stream().sorted().toList());
    }

    private List<Meter> createMeters(String device) {
        return List.of(
                AionMeter.BYTES_TO_DEVICE.counter(
                        registry, transfers.traffic(device), traffic -> traffic.sentBytes(), device),
                AionMeter.BYTES_FROM_DEVICE.counter(
                        registry, transfers.traffic(device), traffic -> traffic.receivedBytes(), device),
                AionMeter.DEVICE_WAITING.gauge(
                        registry,
                        () -> metricValue(device, figures -> figures.queued() == null ? Double.NaN : figures.queued()),
                        device),
                AionMeter.DEVICE_AGE.gauge(registry, () -> backlogAgeSeconds.getOrDefault(device, 0.0), device),
                AionMeter.TRANSFERS.gauge(
                        registry,
                        () -> metricValue(device, figures -> figures.transfers().size()),
                        device));
    }

    private double metricValue(String device, ToDoubleFunction<DeviceView> metric) {
        DeviceView figures = figuresByDevice.get(device);
        return figures == null ? 0 : metric.applyAsDouble(figures);
    }
}
