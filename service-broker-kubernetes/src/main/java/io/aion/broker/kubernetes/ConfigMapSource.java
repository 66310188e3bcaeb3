package io.aion.broker.kubernetes;

import io.aion.fleet.desired.ApplyException;
import io.aion.fleet.desired.ServicesSource;
import io.aion.kubernetes.KubernetesAccess;
import io.aion.kubernetes.KubernetesErrors;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code services.yml} from a ConfigMap. It watches the API, because a mounted ConfigMap is updated up to a
 * minute late.
 */
public final class ConfigMapSource implements ServicesSource {

    /** The accepted keys of the file in the ConfigMap, in order of preference. */
    private static final List<String> FILE_NAMES = List.of("services.yml", "project.yml");

    /**
     * The resync period. Each resync retries work that failed after a change, such as saving a revision on a full disk.
     */
    private static final Duration RESYNC_PERIOD = Duration.ofMinutes(1);

    private final String namespace;
    private final String configMapName;
    private final SharedIndexInformer<ConfigMap> informer;
    private volatile String watchError = "";

    /** Creates a source for the named ConfigMap. No request is sent until {@link #watch} is called. */
    public ConfigMapSource(KubernetesAccess access, String configMapName) {
        this.namespace = access.namespace();
        this.configMapName = configMapName;
        this.informer = access.client()
                .configMaps()
                .inNamespace(namespace)
                .withName(configMapName)
                .runnableInformer(RESYNC_PERIOD.toMillis());
    }

    @Override
    public String name() {
        return fileName(data());
    }

    @Override
    public String location() {
        return "ConfigMap " + configMapName + " of namespace " + namespace + ", " + name();
    }

    private Map<String, byte[]> data() {
        return informer.getStore().list().stream()
                .findFirst()
                .map(ConfigMapSource::files)
                .orElse(Map.of());
    }

    /** Returns the files in a ConfigMap, including {@code binaryData}, where kubectl puts files that are not UTF-8. */
    static Map<String, byte[]> files(ConfigMap configMap) {
        Map<String, byte[]> files = new HashMap<>();
        if (configMap.getBinaryData() != null) {
            configMap
                    .getBinaryData()
                    .forEach((name, base64) ->
                            files.put(name, Base64.getDecoder().decode(base64)));
        }
        if (configMap.getData() != null) {
            configMap.getData().forEach((name, text) -> files.put(name, text.getBytes(StandardCharsets.UTF_8)));
        }
        return files;
    }

    private static String fileName(Map<String, byte[]> data) {
        return FILE_NAMES.stream().filter(data::containsKey).findFirst().orElse(FILE_NAMES.getFirst());
    }

    @Override
    public SourceContent readContent(long maxBytes) throws IOException {
        // Check the store too, because the informer delivers the first event before it reports that it has synced.
        if (!informer.hasSynced() && informer.getStore().list().isEmpty()) {
            if (watchError.isEmpty()) {
                return new SourceContent.NotLoaded();
            }
            throw new IOException(watchError);
        }
        Map<String, byte[]> data = data();
        byte @Nullable [] bytes = data.get(fileName(data));
        if (bytes == null) {
            return new SourceContent.Missing(updateCommand());
        }
        // Keep one byte more than the limit, so that the caller can tell that the file is too large.
        return new SourceContent.Text(bytes.length > maxBytes + 1 ? Arrays.copyOf(bytes, (int) maxBytes + 1) : bytes);
    }

    /**
     * Returns the files of the ConfigMap by path. A ConfigMap key cannot contain {@code /}, so {@code ..} is used
     * instead: the key {@code a..b.csv} is the file {@code a/b.csv}.
     */
    @Override
    public Map<String, byte[]> bundledFiles() {
        Map<String, byte[]> files = new HashMap<>();
        data().forEach((key, content) -> files.put(key.replace("..", "/"), content));
        return files;
    }

    private String updateCommand() {
        return "kubectl -n " + namespace + " create configmap " + configMapName
                + " --from-file=services.yml --dry-run=client -o yaml | kubectl apply -f -";
    }

    @Override
    public void replace(byte[] content) throws ApplyException {
        throw new ApplyException("services.yml comes from ConfigMap " + configMapName + ". To change it, run: "
                + updateCommand() + " (if it comes from Git, change it in Git)");
    }

    @Override
    public void watch(Runnable onChange) {
        informer.addEventHandler(new ChangeListener<>(onChange));
        informer.exceptionHandler((started, error) -> {
            watchError = KubernetesErrors.describe(error);
            onChange.run();
            // Returning true makes the informer retry.
            return true;
        });
        informer.start().thenRun(onChange);
    }

    @Override
    public void close() {
        informer.stop();
    }
}
