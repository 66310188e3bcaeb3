package io.aion.avis.userpages.pipeline;

import io.aion.avis.gateway.ServiceLocations;
import io.aion.avis.page.PageFiles;
import io.aion.avis.signin.PageSignIn;
import io.aion.messaging.BrokerAddress;
import io.aion.spring.AionHome;
import io.aion.spring.ApiToken;
import io.aion.spring.TroubleReader;
import io.aion.spring.audit.AuditLog;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/**
 * The parts of AION that user-defined web pages need.
 *
 * @param servicesDir {@code AION_SERVICES_DIR}, which contains the pages' folders
 * @param allowedHosts {@code aion.api.allowed-hosts}
 * @param troubles fetches the device's health alerts
 * @param frontendFiles the files of avis-frontend, which include the dashboards ("screens") that AION generates
 */
public record PageDependencies(
        AionHome home,
        Path servicesDir,
        List<String> allowedHosts,
        ApiToken token,
        BrokerAddress rabbitMq,
        ServiceLocations serviceLocations,
        TroubleReader troubles,
        PageSignIn signIn,
        PageFiles frontendFiles,
        AuditLog audit,
        Clock clock) {

    /** Returns the folder for the pages' persistent state. */
    public Path stateFolder() {
        return home.root().resolve("avis").resolve("pages");
    }
}
