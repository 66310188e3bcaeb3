package io.aion.sweeper.erase;

import io.aion.services.Microservice;
import io.aion.services.PersonalData;
import io.aion.services.ServicesFile;
import io.aion.spring.AtomicFile;
import io.aion.time.TrustedClock;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Remembers the {@code personalData} settings of removed or renamed microservices, because their data is still on disk
 * and in the log. Only one thread may write, but any thread may call {@link #fields}.
 */
final class FormerServices {

    private static final Logger log = LoggerFactory.getLogger(FormerServices.class);

    /**
     * Limits the file to about 200 kB. Beyond the limit, the microservices that were removed longest ago are dropped.
     */
    private static final int MAX_ENTRIES = 1_000;

    private final AtomicFile file;

    FormerServices(AtomicFile file) {
        this.file = file;
    }

    /**
     * The stored settings of a microservice with personal data.
     *
     * @param keepSeconds the retention period; 0 if data is erased only on request
     * @param gone when the microservice was removed from services.yml; null while it is listed
     */
    private record StoredSettings(
            String service,
            long keepSeconds,
            List<String> folders,
            List<String> metadata,
            @Nullable Instant gone) {

        static StoredSettings of(String service, PersonalData data) {
            long keep = data.keep().map(Duration::toSeconds).orElse(0L);
            return new StoredSettings(service, keep, data.folders(), data.metadata(), null);
        }

        PersonalData data() {
            Optional<Duration> keep =
                    keepSeconds == 0 ? Optional.empty() : Optional.of(Duration.ofSeconds(keepSeconds));
            return new PersonalData(keep, folders, metadata);
        }
    }

    /**
     * Stores and returns the settings of current and removed microservices, by name.
     *
     * @param now the removal time to record for newly removed microservices
     */
    Map<String, PersonalData> update(ServicesFile services, Instant now) {
        List<StoredSettings> stored = read();
        List<StoredSettings> former = former(stored, services)
                // Record the removal time, unless the device's clock is not set yet. A later call records it then.
                .map(one -> one.gone() != null || now.isBefore(TrustedClock.EARLIEST_PLAUSIBLE)
                        ? one
                        : new StoredSettings(one.service(), one.keepSeconds(), one.folders(), one.metadata(), now))
                .sorted(Comparator.comparing(StoredSettings::gone, Comparator.nullsFirst(Comparator.reverseOrder())))
                .limit(MAX_ENTRIES)
                .toList();
        List<StoredSettings> present = services.microservices().values().stream()
                .flatMap(
                        service -> service.personalData().stream().map(data -> StoredSettings.of(service.name(), data)))
                .toList();
        List<StoredSettings> next =
                Stream.concat(present.stream(), former.stream()).toList();
        write(stored, next);
        return next.stream()
                .collect(Collectors.toMap(
                        StoredSettings::service, StoredSettings::data, (one, other) -> one, TreeMap::new));
    }

    /**
     * Forgets a removed microservice once its retention period has passed since the removal. Until then, the log may
     * hold its kanban. The caller must have checked that none of its files are left.
     */
    void forgetIfExpired(String service, Instant now) {
        List<StoredSettings> stored = read();
        write(
                stored,
                stored.stream()
                        .filter(one -> !one.service().equals(service)
                                || one.gone() == null
                                || one.gone().plusSeconds(one.keepSeconds()).isAfter(now))
                        .toList());
    }

    /** Returns the metadata fields that identify a person, for current and removed microservices. */
    List<String> fields(ServicesFile services) {
        Stream<String> present = services.microservices().values().stream()
                .map(Microservice::personalData)
                .flatMap(found -> found.stream().flatMap(one -> one.metadata().stream()));
        return Stream.concat(present, former(read(), services).flatMap(one -> one.metadata().stream()))
                .distinct()
                .toList();
    }

    /**
     * Selects the removed microservices. A microservice that is still listed without {@code personalData} does not
     * count, because the user dropped that setting deliberately.
     */
    private static Stream<StoredSettings> former(List<StoredSettings> stored, ServicesFile services) {
        return stored.stream()
                .filter(one -> services.microservice(one.service()).isEmpty());
    }

    /** Reads the file on every call, because its disk may be mounted after AION starts. */
    private List<StoredSettings> read() {
        try {
            String content = file.read();
            return content.isEmpty()
                    ? List.of()
                    : Arrays.asList(JsonMapper.shared().readValue(content, StoredSettings[].class));
        } catch (IOException | JacksonException e) {
            log.warn("former microservices with personal data can't be read: {}", e.toString());
            return List.of();
        }
    }

    private void write(List<StoredSettings> stored, List<StoredSettings> next) {
        if (next.equals(stored)) {
            return;
        }
        try {
            file.write(JsonMapper.shared().writeValueAsString(next));
        } catch (IOException e) {
            log.debug("microservices with personal data are noted later", e);
        }
    }
}
