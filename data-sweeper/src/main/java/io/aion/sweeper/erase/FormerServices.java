package io.aion.sweeper.erase;

import io.aion.catalog.Trait;
import io.aion.services.Microservice;
import io.aion.services.PersonalData;
import io.aion.services.ServicesFile;
import io.aion.spring.AtomicFile;
import io.aion.spring.erase.Person;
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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Remembers the {@code personalData} settings of removed or renamed microservices, because their data is still on disk
 * and in the log. Only one thread may write, but any thread may call {@link #personFields}.
 */
record FormerServices(AtomicFile file) {

    private static final Logger log = LoggerFactory.getLogger(FormerServices.class);
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^{}?\\[]+)");

    /**
     * Limits the file to about 200 kB. Beyond the limit, the microservices that were removed longest ago are dropped.
     */
    private static final int MAX_ENTRIES = 1_000;

    /**
     * The stored settings of a microservice with personal data.
     *
     * @param keepSeconds the retention period; 0 if data is erased only on request
     * @param folders the folders that contain personal data
     * @param metadata the metadata fields that identify a person
     * @param gone the removal time, at which the microservice was dropped from services.yml; null while it is listed
     */
    private record StoredSettings(
            String service,
            long keepSeconds,
            List<String> folders,
            List<String> metadata,
            @Nullable Instant gone) {

        static StoredSettings of(String service, PersonalData data) {
            long keepSeconds = data.keep().map(Duration::toSeconds).orElse(0L);
            return new StoredSettings(service, keepSeconds, data.folders(), data.metadata(), null);
        }

        PersonalData toPersonalData() {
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
        List<StoredSettings> removed = removedServices(stored, services)
                // Record the removal time, unless the device's clock is not set yet. In that case, a later call records
                // it.
                .map(settings -> settings.gone() != null || now.isBefore(TrustedClock.EARLIEST_PLAUSIBLE)
                        ? settings
                        : new StoredSettings(
                                settings.service(),
                                settings.keepSeconds(),
                                settings.folders(),
                                settings.metadata(),
                                now))
                // Keep the most recently removed. Those without a removal time count as the newest.
                .sorted(Comparator.comparing(StoredSettings::gone, Comparator.nullsFirst(Comparator.reverseOrder())))
                .limit(MAX_ENTRIES)
                .toList();
        List<StoredSettings> current = services.microservices().values().stream()
                .flatMap(
                        service -> service.personalData().stream().map(data -> StoredSettings.of(service.name(), data)))
                .toList();
        List<StoredSettings> updated =
                Stream.concat(current.stream(), removed.stream()).toList();
        writeIfChanged(stored, updated);
        return updated.stream()
                .collect(Collectors.toMap(
                        StoredSettings::service,
                        StoredSettings::toPersonalData,
                        (first, second) -> first,
                        TreeMap::new));
    }

    /**
     * Forgets a removed microservice once its retention period has passed since the removal. Until then, the log may
     * hold its kanban. The caller must have checked that none of its files are left.
     */
    void forgetIfExpired(String service, Instant now) {
        List<StoredSettings> stored = read();
        writeIfChanged(
                stored,
                stored.stream()
                        .filter(settings -> !settings.service().equals(service)
                                || settings.gone() == null
                                || settings.gone()
                                        .plusSeconds(settings.keepSeconds())
                                        .isAfter(now))
                        .toList());
    }

    /** Returns the metadata fields that identify a person, for current and removed microservices. */
    List<String> personFields(ServicesFile services) {
        Stream<String> currentFields = services.microservices().values().stream()
                .map(Microservice::personalData)
                .flatMap(personalData -> personalData.stream().flatMap(data -> data.metadata().stream()));
        return Stream.concat(
                        currentFields,
                        removedServices(read(), services).flatMap(settings -> settings.metadata().stream()))
                .distinct()
                .toList();
    }

    /**
     * Returns the {@link #personFields}, and AION's own texts that may quote them. The texts of alarms count only if
     * one has a placeholder for such a field. Otherwise the ID 7 would erase each alarm about "press 7".
     */
    List<String> searchedFields(ServicesFile services) {
        List<String> fields = personFields(services);
        boolean isQuotedByAlarm = services.microservices().values().stream()
                .filter(service -> service.has(Trait.RAISES_ALARMS))
                .flatMap(alarm -> PLACEHOLDER.matcher(alarm.setting("text")).results())
                .map(placeholder -> placeholder.group(1) + ".")
                // A placeholder may also name a part of the field, or an object that contains the field.
                .anyMatch(path -> fields.stream()
                        .anyMatch(field -> path.startsWith(field + ".") || (field + ".").startsWith(path)));
        List<String> texts = isQuotedByAlarm
                ? List.of(Person.HEALTH_ALERT_REASON, Person.ALARM_TEXT)
                : List.of(Person.HEALTH_ALERT_REASON);
        return fields.isEmpty()
                ? fields
                : Stream.concat(fields.stream(), texts.stream()).toList();
    }

    /**
     * Selects the microservices that were removed from services.yml. A microservice that is still listed, but no longer
     * has {@code personalData}, is not selected: the user dropped that setting deliberately.
     */
    private static Stream<StoredSettings> removedServices(List<StoredSettings> stored, ServicesFile services) {
        return stored.stream()
                .filter(settings -> services.microservice(settings.service()).isEmpty());
    }

    /** Reads the file on every call, because its disk may be mounted after AION starts. */
    private List<StoredSettings> read() {
        try {
            return file.readJson(StoredSettings[].class).map(Arrays::asList).orElse(List.of());
        } catch (IOException | JacksonException e) {
            log.warn("could not read the list of removed microservices that had personal data: {}", e.toString());
            return List.of();
        }
    }

    private void writeIfChanged(List<StoredSettings> stored, List<StoredSettings> updated) {
        if (updated.equals(stored)) {
            return;
        }
        try {
            file.write(JsonMapper.shared().writeValueAsString(updated));
        } catch (IOException e) {
            log.debug("could not save the list of microservices with personal data; AION will retry", e);
        }
    }
}
