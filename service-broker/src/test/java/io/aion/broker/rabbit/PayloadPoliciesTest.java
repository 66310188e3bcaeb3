package io.aion.broker.rabbit;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.cache.PayloadPolicy;
import io.aion.kanban.Kanban;
import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a client learns about its payloads from services.yml. */
class PayloadPoliciesTest {

    private static final Kanban OUTPUT = Kanban.empty();

    @TempDir
    private Path home;

    private PayloadPolicy apply(String scanner, boolean isRouted) {
        String text = """
                deviceName: here
                devices: {here: {addr: 127.0.0.1}, hall: {addr: 127.0.0.2}}
                microservices:
                  scanner: {always: yes, %s}
                  preview: {always: yes}
                  archive: {always: yes}
                """.formatted(scanner);
        new PayloadPolicies(home)
                .write(
                        ServicesParser.parse(text.getBytes(StandardCharsets.UTF_8), "services.yml")
                                .file()
                                .orElseThrow(),
                        _ -> isRouted);
        return PayloadPolicy.read(home, "scanner_1");
    }

    @Test
    void receiversAreCountedByConnectionKeyAndDevice() {
        PayloadPolicy policy =
                apply("nextService: {default: [{name: preview}, {name: archive, device: hall}], bad: []}", true);

        assertThat(policy.receivers(OUTPUT)).isEqualTo(2);
        assertThat(policy.receivers(OUTPUT.withConnectionKey("other"))).isEqualTo(2);
        assertThat(policy.receivers(OUTPUT.withConnectionKey("bad"))).isZero();
        assertThat(policy.receivers(OUTPUT.withNextDeviceName("hall"))).isEqualTo(1);
        assertThat(policy.receivers(OUTPUT.withNextDeviceName("here"))).isEqualTo(2);
        assertThat(policy.keepSeconds()).isEqualTo(604_800);
    }

    @Test
    void receiverCountsBeforeItsRouteExistsAndUntilItIsRemoved() {
        String one = "nextService: {default: [{name: preview}]}";
        String two = "nextService: {default: [{name: preview}, {name: archive}]}";

        assertThat(apply(one, true).receivers(OUTPUT)).isEqualTo(1);
        assertThat(apply(two, false).receivers(OUTPUT)).isEqualTo(2);
        assertThat(apply(one, false).receivers(OUTPUT)).isEqualTo(2);
        assertThat(apply(one, true).receivers(OUTPUT)).isEqualTo(1);
    }

    @Test
    void payloadsOfConnectorsAndRulesDoNotExpire() {
        String receiver = ", nextService: {default: [{name: archive}]}";

        assertThat(apply("readyMade: {compute: {set: {a: b}}}" + receiver, true).keepSeconds())
                .isEqualTo(86_400);
        assertThat(apply("readyMade: {camera: {url: a.mp4}}" + receiver, true).keepSeconds())
                .isEqualTo(86_400);
    }

    @Test
    void explicitLimitAndPersonalDataLetPayloadsExpire() {
        assertThat(apply("startup: yes", true).keepSeconds()).isEqualTo(86_400);
        assertThat(apply("env: {AION_PAYLOAD_KEEP: 86400}", true).keepSeconds()).isZero();
        assertThat(apply("personalData: {keep: 24h}", true).keepSeconds()).isZero();
    }
}
