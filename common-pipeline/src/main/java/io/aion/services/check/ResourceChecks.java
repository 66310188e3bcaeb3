package io.aion.services.check;

import io.aion.services.Amounts;
import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.Microservice;
import io.aion.services.Microservice.VolumeMount;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Validates the volumes and resource requests of microservices. */
public final class ResourceChecks implements ServicesCheck {

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        for (Microservice service : draft.file().microservices().values()) {
            checkVolumes(draft, service, faults);
            Map<String, String> limits = service.resources().limits();
            service.resources().requests().forEach((resource, request) -> {
                String limit = limits.get(resource);
                if (limit != null && Amounts.parseQuantity(request).compareTo(Amounts.parseQuantity(limit)) > 0) {
                    faults.error(
                            draft.positionOf(service, "resources", "requests", resource),
                            "'" + service.name() + "' requests " + request + " " + resource + " but is limited to "
                                    + limit,
                            "a request must not exceed its limit");
                }
            });
        }
    }

    private static void checkVolumes(ServicesDraft draft, Microservice service, Faults faults) {
        Set<String> containerPaths = new HashSet<>();
        for (int i = 0; i < service.volumeMountPathList().size(); i++) {
            VolumeMount volume = service.volumeMountPathList().get(i);
            FilePosition position = draft.positionOf(service, "volumeMountPathList", i);
            if (!containerPaths.add(volume.container())) {
                faults.error(
                        position,
                        "two volumes are mounted at '" + volume.container() + "'",
                        "give each volume its own container path; the format is container:host");
            }
            if (List.of(volume.host().split("/")).contains("..")) {
                faults.error(
                        position,
                        "the path on the host '" + volume.host() + "' contains '..', which Kubernetes refuses",
                        "write the full path");
            }
            if (volume.propagation().equals("Bidirectional")
                    && !service.privileged()
                    && draft.isValid(service, "privileged")) {
                faults.warning(position, "'Bidirectional' needs 'privileged: yes' on Kubernetes", "");
            }
        }
    }
}
