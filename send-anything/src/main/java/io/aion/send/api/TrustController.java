package io.aion.send.api;

import io.aion.fleet.workers.MasterLink;
import io.aion.fleet.workers.WorkerLinks;
import io.aion.programs.ContentHash;
import io.aion.send.trust.Admissions;
import io.aion.send.trust.TrustedDevice;
import io.aion.send.trust.TrustedDevices;
import io.aion.send.trust.TrustedSockets;
import io.aion.spring.ProblemException;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** HTTP API for joining devices (establishing mutual trust with an invitation code) and managing their permissions. */
@RestController
public record TrustController(
        TrustedSockets sockets, MasterLink masterLink, WorkerLinks workerLinks, DevicePort devicePort) {

    /** Controls the port on which other devices connect. */
    public interface DevicePort {

        /** Reloads services.yml, so that this device joins under its current name. */
        void reloadServicesFile();

        /** Starts opening the port if necessary, without waiting. */
        void openAsync();

        /**
         * Opens the port and waits until it is listening.
         *
         * @return the address at which other devices can probably reach the port
         * @throws IOException with a message for the user, if the port does not open in time
         */
        HostAndPort open() throws IOException;
    }

    /** The network address of a device. */
    public record HostAndPort(String host, int port) {}

    /**
     * A trusted device.
     *
     * @param allowed the microservices that the device may send to, or {@code all}
     * @param version identifies the list of allowed microservices, for {@code If-Match}
     * @param connected whether the device is connected now
     * @param seen the time of the device's last connection; null if never
     * @param manages whether the device may replace the local services.yml
     * @param masterFault if the device is this worker's master, the reason why there is no connection to it; otherwise
     *     empty
     */
    record TrustedDeviceView(
            String name,
            List<String> allowed,
            String version,
            boolean connected,
            @Nullable Instant seen,
            boolean manages,
            String masterFault) {}

    /**
     * A request for an invitation code.
     *
     * @param allow the microservices that the invited device may send to
     * @param address the address at which the invited device reaches this one, {@code HOST} or {@code HOST:PORT};
     *     detected if omitted
     * @param devices how many devices may join with the code, if it is meant for a disk image that they share. An
     *     operator must admit each of them
     * @param days how many days a code for a disk image is valid
     */
    record InviteRequest(
            @Nullable Set<String> allow,
            @Nullable String address,
            @Nullable Integer devices,
            @Nullable Integer days) {}

    /** A request to admit a waiting device under the given name. */
    record AdmitRequest(@Nullable String name) {}

    /** An invitation code. It can be used once within an hour, unless it is for a disk image. */
    record InviteResponse(String code) {}

    /**
     * A request to join the device that issued a code.
     *
     * @param allow the microservices that the inviting device may send to
     * @param manage whether the inviting device may replace this device's services.yml
     */
    record JoinRequest(
            @Nullable String code,
            @Nullable Set<String> allow,
            @Nullable Boolean manage) {}

    /**
     * A change of another device's permissions.
     *
     * @param allow the microservices that the other device may send to
     * @param only whether to replace the allowed microservices instead of adding to them
     * @param manage whether the other device may replace this device's services.yml; null leaves that unchanged
     */
    record AllowRequest(
            @Nullable Set<String> allow,
            @Nullable Boolean only,
            @Nullable Boolean manage) {}

    /**
     * The result of removing a device.
     *
     * @param unconfirmed the workers that have not confirmed the removal, and so may still trust the device; null if the
     *     service broker did not provide the list of workers
     */
    record RemovalResponse(@Nullable List<String> unconfirmed) {}

    private interface TrustChange<T> {
        T run() throws IOException, InterruptedException;
    }

    /** Lists the trusted devices. */
    @GetMapping("/api/trust")
    List<TrustedDeviceView> trusted() {
        return sockets.devices().joinedDevices().stream().map(this::toView).toList();
    }

    /** Creates an invitation code with which another device can join. */
    @PostMapping("/api/trust/invitations")
    InviteResponse invite(@RequestBody InviteRequest request) {
        Set<String> allowedServices = validateNames(request.allow());
        return applyChange(() -> {
            devicePort.reloadServicesFile();
            HostAndPort detected = devicePort.open();
            HostAndPort advertised =
                    request.address() == null || request.address().isBlank()
                            ? detected
                            : parseAddress(request.address(), detected.port());
            return new InviteResponse(
                    request.devices() instanceof Integer deviceCount
                            ? sockets.joiner()
                                    .inviteMany(
                                            advertised.host(),
                                            advertised.port(),
                                            deviceCount,
                                            Objects.requireNonNullElse(request.days(), 0))
                            : sockets.joiner().invite(advertised.host(), advertised.port(), allowedServices));
        });
    }

    /** Lists the devices that are waiting for admission. */
    @GetMapping("/api/trust/applicants")
    List<Admissions.Applicant> applicants() {
        return sockets.joiner().admissions().applicants();
    }

    /** Admits a waiting device. It joins as a worker on its next attempt. */
    @PutMapping("/api/trust/applicants/{id}")
    List<Admissions.Applicant> admit(@PathVariable String id, @RequestBody AdmitRequest request) {
        return applyChange(() -> {
            sockets.joiner().admissions().admit(id, Objects.requireNonNullElse(request.name(), ""));
            return applicants();
        });
    }

    /** Joins the device that issued an invitation code. */
    @PostMapping("/api/trust")
    TrustedDeviceView join(@RequestBody JoinRequest request) {
        Set<String> allowedServices = validateNames(request.allow());
        return applyChange(() -> {
            devicePort.reloadServicesFile();
            TrustedDevice joined = sockets.joiner().join(request.code() == null ? "" : request.code(), allowedServices);
            devicePort.openAsync();
            if (Boolean.TRUE.equals(request.manage())) {
                masterLink.setManagedBy(joined.name(), true);
            }
            return toView(joined);
        });
    }

    /** Changes a device's permissions. With the device's {@code version} in {@code If-Match}, the request fails with status 412 if they have changed since. */
    @PutMapping("/api/trust/{name}")
    synchronized TrustedDeviceView allow(
            @PathVariable String name,
            @RequestBody AllowRequest request,
            @RequestHeader(name = "If-Match", defaultValue = "*") String ifMatch) {
        if (!ifMatch.equals("*")
                && trusted().stream().anyMatch(it -> it.name().equals(name) && !ifMatch.contains(it.version()))) {
            throw new ResponseStatusException(
                    HttpStatus.PRECONDITION_FAILED,
                    "somebody else has changed the permissions of " + name + "; read them again");
        }
        Set<String> allowedServices = validateNames(request.allow());
        TrustedDevices devices = sockets.devices();
        return applyChange(() -> {
                    if (request.manage() != null
                            && devices.joinedDevices().stream()
                                    .anyMatch(device -> device.name().equals(name))) {
                        masterLink.setManagedBy(name, request.manage());
                    }
                    return devices.allow(name, allowedServices, Boolean.TRUE.equals(request.only()));
                })
                .map(this::toView)
                .orElseThrow(() -> unknownDevice(name));
    }

    /** Revokes the trust in a device, here and on the workers, and closes its connections. */
    @DeleteMapping("/api/trust/{name}")
    RemovalResponse remove(@PathVariable String name) {
        String key = sockets.devices().publicKeyOf(name).orElse("");
        if (!applyChange(() -> sockets.remove(name))) {
            throw unknownDevice(name);
        }
        return applyChange(() -> {
            try {
                return new RemovalResponse(workerLinks.awaitRevocation(name, key));
            } catch (IOException e) {
                return new RemovalResponse(null);
            }
        });
    }

    private TrustedDeviceView toView(TrustedDevice device) {
        Optional<String> name = Optional.of(device.name());
        // Include the permissions that services.yml grants.
        Set<String> allowed =
                sockets.devices().permits().allowedByDevice().getOrDefault(device.name(), device.allowedServices());
        return new TrustedDeviceView(
                device.name(),
                allowed.stream().sorted().toList(),
                ContentHash.of(allowed.stream().sorted().toList().toString()),
                sockets.isConnected(device.name()),
                device.lastSeen(),
                sockets.masterChoice().managingMaster().equals(name),
                sockets.masterChoice().master().equals(name) ? masterLink.disconnectReason() : "");
    }

    private static ProblemException unknownDevice(String name) {
        return ProblemException.notFound("no device '" + name
                + "' is joined (paired) with this device; 'aionctl get devices' lists the joined devices");
    }

    private static Set<String> validateNames(@Nullable Set<String> requested) {
        Set<String> names = requested == null ? Set.of() : requested;
        names.stream()
                .filter(name -> !TrustedDevice.isValidName(name))
                .findFirst()
                .ifPresent(name -> {
                    throw ProblemException.badRequest("'" + name + "' is not a valid microservice name");
                });
        return names;
    }

    /**
     * Parses {@code host:11012} or {@code [::1]:11012}. The forms {@code host}, {@code [::1]} and {@code ::1} get the
     * given port.
     */
    private static HostAndPort parseAddress(String text, int defaultPort) {
        int colon = text.lastIndexOf(':');
        // Several colons without brackets are an IPv6 address without a port.
        boolean hasNoPort = colon < 0 || text.endsWith("]") || text.indexOf(':') != colon && !text.startsWith("[");
        try {
            return new HostAndPort(
                    (hasNoPort ? text : text.substring(0, colon)).replaceAll("[\\[\\]]", ""),
                    hasNoPort ? defaultPort : Integer.parseInt(text.substring(colon + 1)));
        } catch (NumberFormatException e) {
            throw ProblemException.badRequest("the address must be HOST or HOST:PORT, not '" + text + "'");
        }
    }

    /** Runs a change, and converts its exceptions to HTTP errors. */
    private static <T> T applyChange(TrustChange<T> change) {
        try {
            return change.run();
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw ProblemException.conflict(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ProblemException.unavailable("AION stops");
        }
    }
}
