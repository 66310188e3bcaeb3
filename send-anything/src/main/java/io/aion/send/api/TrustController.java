package io.aion.send.api;

import io.aion.fleet.workers.MasterLink;
import io.aion.send.trust.Admissions;
import io.aion.send.trust.TrustedDevice;
import io.aion.send.trust.TrustedDevices;
import io.aion.send.trust.TrustedSockets;
import io.aion.spring.Problem;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Which other devices are trusted, and what they may do. */
@RestController
public final class TrustController {

    /** The port for other devices. */
    public interface DevicePort {

        /** Reads services.yml now: a device joins under the name that was just applied. */
        void look();

        /** Opens it, unless it is open, and returns at once. */
        void begin();

        /**
         * The same, and waits for it.
         *
         * @return how other devices are likely to reach it
         * @throws IOException for a person
         */
        HostAndPort open() throws IOException;
    }

    /** Where a device is. */
    public record HostAndPort(String host, int port) {}

    private final TrustedSockets sockets;
    private final MasterLink master;
    private final DevicePort port;

    public TrustController(TrustedSockets sockets, MasterLink master, DevicePort port) {
        this.master = master;
        this.sockets = sockets;
        this.port = port;
    }

    /**
     * A device that is trusted.
     *
     * @param allowed microservices that it may send to; {@code all} for each
     * @param connected whether it is connected now
     * @param seen when it was last connected; null if never
     * @param manages whether it may replace services.yml here
     * @param masterFault why this worker is not connected to it; empty if it is, or if it is not the master
     */
    record Trusted(
            String name,
            List<String> allowed,
            boolean connected,
            @Nullable Instant seen,
            boolean manages,
            String masterFault) {}

    /**
     * What an invited device may do.
     *
     * @param allow microservices that it may send to
     * @param address by which it reaches this device, {@code HOST} or {@code HOST:PORT}; chosen if there is none
     * @param devices for a disk image: how many may join with this code, each when a person admits it
     * @param days for which such a code is valid
     */
    record Invite(
            @Nullable Set<String> allow,
            @Nullable String address,
            @Nullable Integer devices,
            @Nullable Integer days) {}

    /** The name under which a waiting device joins. */
    record Admit(@Nullable String name) {}

    /** A code that joins once, for an hour, or one for a disk image. */
    record Invited(String code) {}

    /**
     * What the device that has printed the code may do.
     *
     * @param allow microservices that it may send to
     * @param manage whether it may replace services.yml here
     */
    record Join(
            @Nullable String code,
            @Nullable Set<String> allow,
            @Nullable Boolean manage) {}

    /**
     * What a device may do from now on.
     *
     * @param only whether it may send to no other microservices
     * @param manage whether it may replace services.yml here; null leaves that as it is
     */
    record Allow(
            @Nullable Set<String> allow,
            @Nullable Boolean only,
            @Nullable Boolean manage) {}

    private interface Change<T> {
        T make() throws IOException, InterruptedException;
    }

    /** All of them. */
    @GetMapping("/api/trust")
    List<Trusted> trusted() {
        return sockets.devices().all().stream().map(this::view).toList();
    }

    /** Lets another device join. */
    @PostMapping("/api/trust/invitations")
    Invited invite(@RequestBody Invite asked) {
        Set<String> allow = names(asked.allow());
        return change(() -> {
            port.look();
            HostAndPort here = port.open();
            HostAndPort place =
                    asked.address() == null || asked.address().isBlank() ? here : place(asked.address(), here.port());
            return new Invited(
                    asked.devices() instanceof Integer count
                            ? sockets.joining()
                                    .inviteMany(
                                            place.host(),
                                            place.port(),
                                            count,
                                            Objects.requireNonNullElse(asked.days(), 0))
                            : sockets.joining().invite(place.host(), place.port(), allow));
        });
    }

    /** The devices that wait for admission. */
    @GetMapping("/api/trust/applicants")
    List<Admissions.Applicant> applicants() {
        return sockets.joining().admissions().waiting();
    }

    /** Admits a waiting device. It joins as a worker when it asks next. */
    @PutMapping("/api/trust/applicants/{id}")
    List<Admissions.Applicant> admit(@PathVariable String id, @RequestBody Admit asked) {
        return change(() -> {
            sockets.joining().admissions().admit(id, Objects.requireNonNullElse(asked.name(), ""));
            return applicants();
        });
    }

    /** Joins the device that has printed a code. */
    @PostMapping("/api/trust")
    Trusted join(@RequestBody Join asked) {
        Set<String> allow = names(asked.allow());
        return change(() -> {
            port.look();
            TrustedDevice joined = sockets.joining().join(asked.code() == null ? "" : asked.code(), allow);
            port.begin();
            if (Boolean.TRUE.equals(asked.manage())) {
                master.manage(joined.name(), true);
            }
            return view(joined);
        });
    }

    /** Changes what a device may send to. */
    @PutMapping("/api/trust/{name}")
    Trusted allow(@PathVariable String name, @RequestBody Allow asked) {
        Set<String> allow = names(asked.allow());
        TrustedDevices devices = sockets.devices();
        return change(() -> {
                    if (asked.manage() != null
                            && devices.all().stream().anyMatch(one -> one.name().equals(name))) {
                        master.manage(name, asked.manage());
                    }
                    return devices.allow(name, allow, Boolean.TRUE.equals(asked.only()));
                })
                .map(this::view)
                .orElseThrow(() -> unknown(name));
    }

    /** Ends the trust in a device, and its connections. */
    @DeleteMapping("/api/trust/{name}")
    void remove(@PathVariable String name) {
        if (!change(() -> sockets.remove(name))) {
            throw unknown(name);
        }
    }

    private Trusted view(TrustedDevice device) {
        Optional<String> name = Optional.of(device.name());
        // With those of services.yml.
        Set<String> allowed = sockets.devices().permits().devices().getOrDefault(device.name(), device.allowed());
        return new Trusted(
                device.name(),
                allowed.stream().sorted().toList(),
                sockets.isConnected(device.name()),
                device.seen(),
                sockets.masterChoice().manager().equals(name),
                sockets.masterChoice().master().equals(name) ? master.fault() : "");
    }

    private static Problem unknown(String name) {
        return Problem.notFound("no device '" + name + "' is joined; 'aionctl get devices' lists all");
    }

    private static Set<String> names(@Nullable Set<String> given) {
        Set<String> names = given == null ? Set.of() : given;
        names.stream().filter(name -> !TrustedDevice.isName(name)).findFirst().ifPresent(name -> {
            throw Problem.badRequest("'" + name + "' can't be the name of a microservice");
        });
        return names;
    }

    private static HostAndPort place(String typed, int port) {
        int colon = typed.lastIndexOf(':');
        boolean bare = colon < 0 || typed.endsWith("]") || typed.indexOf(':') != colon && !typed.startsWith("[");
        try {
            return new HostAndPort(
                    (bare ? typed : typed.substring(0, colon)).replaceAll("[\\[\\]]", ""),
                    bare ? port : Integer.parseInt(typed.substring(colon + 1)));
        } catch (NumberFormatException e) {
            throw Problem.badRequest("an address is HOST or HOST:PORT, not '" + typed + "'");
        }
    }

    private static <T> T change(Change<T> change) {
        try {
            return change.make();
        } catch (IllegalArgumentException e) {
            throw Problem.badRequest(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw Problem.conflict(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Problem.unavailable("AION stops");
        }
    }
}
