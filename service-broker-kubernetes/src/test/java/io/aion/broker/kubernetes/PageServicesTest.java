package io.aion.broker.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.kubernetes.objects.EndpointDescriber;
import io.aion.fleet.desired.DesiredState;
import io.aion.kubernetes.KubernetesAccess;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Tests PageServices, which polls services.yml and creates a Kubernetes Service for each web page listed there. Only
 * the leader does so.
 */
class PageServicesTest {

    private static final String FILE = "{microservices: {}, pages: {hall: {port: 8100, nodePort: 30810}}}";

    private record Fixed(ServicesFile current, boolean isLoaded) implements DesiredState {
        @Override
        public void onChange(Consumer<ServicesFile> listener) {}
    }

    private final DesiredState file = new Fixed(
            ServicesParser.parse(FILE.getBytes(StandardCharsets.UTF_8), "")
                    .file()
                    .orElseThrow(),
            true);

    @Test
    void closeWaitsForAPollInProgress() throws IOException {
        CompletableFuture<Thread> pollingThread = new CompletableFuture<>();
        BooleanSupplier leadsOnceInterrupted = () -> {
            pollingThread.complete(Thread.currentThread());
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
            return true;
        };
        try (FakeKubernetes kubernetes = new FakeKubernetes();
                KubernetesAccess access = kubernetes.access()) {
            PageServices pages =
                    PageServices.start(access.client(), new EndpointDescriber("prj", "n"), file, leadsOnceInterrupted);
            Thread thread = pollingThread.join();
            pages.close();
            assertThat(thread.isAlive()).isFalse();
        }
    }

    @Test
    void pageStaysRefusedUntilKubernetesAcceptsItAndAnOutageChangesNothing() throws IOException {
        try (FakeKubernetes kubernetes = new FakeKubernetes();
                KubernetesAccess access = kubernetes.access();
                PageServices pages =
                        PageServices.start(access.client(), new EndpointDescriber("prj", "n"), file, () -> true)) {
            // The API's HTTP statuses in turn, and whether the page counts as refused after each. 503 is an outage,
            // which keeps the previous state.
            int[] answers = {503, 422, 503, 200, 503};
            boolean[] refused = {false, true, true, false, false};
            for (int i = 0; i < answers.length; i++) {
                kubernetes.answerPatchesWith(answers[i]);
                pages.addresses();
                assertThat(pages.refusedPages().containsKey("hall"))
                        .as("after answer %d", i)
                        .isEqualTo(refused[i]);
            }
        }
    }
}
