package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests the aionctl commands that pair two devices and allow one to send to the other's microservices. {@code aion.on}
 * stubs the status and body of a request to a fake AION server. Exit code 2 means an invalid command line, and 5
 * refused or not found.
 */
class DeviceCommandsTest extends CommandTest {

    /** An invitation code: the inviting device's address, and a secret. */
    private static final String CODE = "192.168.1.20:11012/7K3M-9QXT-2BVN-RH5C";

    @Test
    void invitePrintsOnlyTheCodeToStandardOutput() {
        aion.on("POST /api/trust/invitations", 200, "{\"code\":\"" + CODE + "\"}");
        CommandResult run = run("device", "invite", "--address", "192.168.1.20");
        assertThat(run.out()).isEqualTo(CODE + "\n");
        assertThat(run.err()).contains("aionctl device join " + CODE, "aionctl device allow NAME SERVICE");
        assertThat(run("device", "invite", "--allow", "recorder,siren").err()).doesNotContain("allow NAME");
        assertThat(aion.calls())
                .containsExactly(
                        "POST /api/trust/invitations {\"allow\":[],\"address\":\"192.168.1.20\"}",
                        "POST /api/trust/invitations {\"allow\":[\"recorder\",\"siren\"]}");
    }

    @Test
    void joinAcceptsACodeTypedWithSpaces() {
        aion.on("POST /api/trust", 200, "{\"name\":\"edge-1\",\"allowed\":[]}");
        CommandResult run = run("device", "join", "192.168.1.20:11012/7k3m", "9qxt", "2bvn", "rh5c");
        assertThat(run.out()).isEqualTo("joined edge-1\n");
        assertThat(run.err())
                .contains("may not send to any microservice on this device", "aionctl device allow edge-1 SERVICE");
        assertThat(aion.calls())
                .containsExactly("POST /api/trust {\"allow\":[],\"code\":\"192.168.1.20:11012/7k3m9qxt2bvnrh5c\"}");
    }

    @Test
    void removeNamesTheWorkersThatHaveNotConfirmedTheRemoval() {
        aion.on("DELETE /api/trust/archive", 200, "{\"unconfirmed\":[\"press-1\",\"press-2\"]}")
                .on("DELETE /api/trust/oven", 200, "{\"unconfirmed\":[]}");
        assertThat(run("device", "remove", "archive").err()).contains("may still trust archive: press-1, press-2.");
        assertThat(run("device", "remove", "oven").err()).doesNotContain("still trust");
    }

    @Test
    void allowAndRemoveChangeADevicesPermissions() {
        aion.on("PUT /api/trust/edge-1", 200, "{\"name\":\"edge-1\",\"allowed\":[\"recorder\",\"siren\"]}")
                .on("DELETE /api/trust/edge-1", 200, "");
        assertThat(run("device", "allow", "edge-1", "siren"))
                .isEqualTo(new CommandResult(
                        0, "edge-1 may send to these microservices on this device: recorder, siren\n", ""));
        assertThat(run("device", "allow", "edge-1").code()).isEqualTo(2);
        run("device", "allow", "edge-1", "--only");
        assertThat(run("device", "remove", "edge-1").out()).isEqualTo("removed edge-1\n");
        assertThat(aion.calls())
                .containsExactly(
                        "PUT /api/trust/edge-1 {\"allow\":[\"siren\"],\"only\":false}",
                        "PUT /api/trust/edge-1 {\"allow\":[],\"only\":true}",
                        "DELETE /api/trust/edge-1");
        assertThat(run("device", "remove", "edge-2").code()).isEqualTo(5);
        assertThat(run("device").code()).isEqualTo(2);
    }

    /**
     * {@code /api/devices} lists the devices of {@code services.yml}, and {@code /api/trust} the paired ones. The test
     * clock is at 12:00:00.
     */
    @Test
    void getDevicesListsConfiguredAndPairedDevices() {
        aion.on("GET /api/devices", 200, """
                [{"name":"edge-1","addr":"10.0.0.1","sshPort":22,"username":"","aionHome":"/var/lib/aion"},
                 {"name":"edge-2","addr":"10.0.0.2","sshPort":22,"username":"pi","aionHome":"/var/lib/aion"}]\
                """).on("GET /api/trust", 200, """
                [{"name":"edge-2","allowed":["recorder","siren"],"connected":true,"seen":"2026-11-22T11:59:18Z"},
                 {"name":"edge-3","allowed":[],"connected":false,"seen":"2026-11-22T11:59:18Z"}]\
                """);
        assertThat(run("get", "devices").out()).isEqualTo("""
                DEVICE  ADDRESS              JOINED  MAY SEND TO     CONNECTED  SSH  USER  AION HOME
                edge-1  10.0.0.1             no                                  22        /var/lib/aion
                edge-2  10.0.0.2             yes     recorder,siren  now         22  pi    /var/lib/aion
                edge-3  not in services.yml  yes                     42s ago
                """);
        assertThat(run("get", "devices", "edge-3", "-o", "json").out()).contains("\"joined\" : true");
    }

    /** When the services run as separate processes, avis-backend returns 503 for a service that is unreachable. */
    @Test
    void getDevicesListsConfiguredDevicesWhileThePairingStatusIsUnavailable() {
        String unavailable = "{\"status\":503,\"detail\":\"send-anything does not answer\"}";
        aion.on("GET /api/devices", 200, """
                [{"name":"edge-1","addr":"10.0.0.1","sshPort":22,"username":"","aionHome":"/var/lib/aion"}]\
                """)
                .on("GET /api/trust", 503, unavailable)
                .on("GET /api/transfers", 503, unavailable);
        CommandResult run = run("get", "devices");
        assertThat(run.code()).isZero();
        assertThat(run.out()).contains("edge-1  10.0.0.1");
        assertThat(run.err())
                .contains(
                        "could not read the paired devices and their connection status: send-anything does not answer");
    }
}
