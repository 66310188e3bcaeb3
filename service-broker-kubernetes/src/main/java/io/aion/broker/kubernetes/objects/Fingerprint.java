package io.aion.broker.kubernetes.objects;

import io.aion.broker.runtime.Variables;
import io.aion.programs.ContentHash;
import io.aion.spring.Hmac;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import javax.crypto.Mac;

/**
 * Computes a digest that changes when a running pod must be replaced. It ignores the scale, because adding an instance
 * is no reason to restart the others. It also ignores host aliases (see {@link HostAliasCheck}).
 */
final class Fingerprint {

    private Fingerprint() {}

    /** Returns the digest of a pod and its secrets. It is keyed, so that the secrets cannot be guessed from it. */
    static String of(byte[] key, boolean alwaysOn, PodTemplateSpec template, Map<String, String> secretData) {
        PodTemplateSpec hashedTemplate = new PodTemplateSpecBuilder(template)
                .editSpec()
                .withHostAliases()
                .editFirstContainer()
                .removeMatchingFromEnv(variable -> variable.getName().equals(Variables.SCALE_VARIABLE))
                .endContainer()
                .endSpec()
                .build();
        Mac mac = Hmac.sha256(key);
        // "kept" and "runs" are arbitrary markers for alwaysOn. Changing them would replace every pod.
        addField(mac, alwaysOn ? "kept" : "runs");
        addField(mac, Serialization.asJson(hashedTemplate));
        new TreeMap<>(secretData).forEach((name, value) -> {
            addField(mac, name);
            addField(mac, value);
        });
        // Use the first 16 bytes of the HMAC.
        return HexFormat.of().formatHex(mac.doFinal(), 0, 16);
    }

    /** Returns an unkeyed digest of an object that contains no secrets. */
    static String of(HasMetadata object) {
        return ContentHash.shortHash(Serialization.asJson(object).getBytes(StandardCharsets.UTF_8));
    }

    private static void addField(Mac mac, String text) {
        mac.update((text + '\0').getBytes(StandardCharsets.UTF_8));
    }
}
