package io.aion.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.web.MockHttpServletResponse;

/** Tests the serving of server-sent events to a limited number of browser tabs. */
@Timeout(30)
class EventSubscribersTest {

    @Test
    void rejectsSubscribersOverTheLimitAndEndsAllOnShutdown() throws Exception {
        try (ExecutorService pages = Executors.newVirtualThreadPerTaskExecutor();
                GenericApplicationContext service = new GenericApplicationContext()) {
            service.refresh();
            // The name of the content appears in the error message.
            EventSubscribers watchers = new EventSubscribers("picks", service);
            CountDownLatch watching = new CountDownLatch(EventSubscribers.MAX_SUBSCRIBERS);
            CountDownLatch closed = new CountDownLatch(1);
            List<Future<?>> answers = new ArrayList<>();
            for (int i = 0; i < EventSubscribers.MAX_SUBSCRIBERS; i++) {
                answers.add(pages.submit(() -> {
                    watchers.serve(new MockHttpServletResponse(), events -> {
                        watching.countDown();
                        closed.await();
                    });
                    return null;
                }));
            }
            watching.await();
            // Only a bug would serve this subscriber. The test's timeout can then interrupt the sleep.
            assertThatThrownBy(() -> watchers.serve(new MockHttpServletResponse(), events -> Thread.sleep(1)))
                    .isInstanceOf(ProblemException.class)
                    .hasMessageContaining("32 browser tabs are already showing picks");
            service.close();
            closed.countDown();
            for (Future<?> answer : answers) {
                answer.get(20, TimeUnit.SECONDS);
            }
        }
    }

    @Test
    void sendsOnlyChangedValues() throws Exception {
        try (GenericApplicationContext service = new GenericApplicationContext()) {
            service.refresh();
            MockHttpServletResponse response = new MockHttpServletResponse();
            AtomicInteger number = new AtomicInteger();
            // The subscriber already has the value 0. The supplier returns 0, and then 1, which also ends the stream.
            new EventSubscribers("numbers", service)
                    .serveChanges(
                            response,
                            0,
                            () -> {
                                if (number.get() == 1) {
                                    service.close();
                                }
                                return number.getAndIncrement();
                            },
                            (events, newest) -> events.send("", new byte[] {(byte) ('0' + newest)}));
            // The stream opens with an empty comment line, ":".
            assertThat(response.getContentAsString()).isEqualTo(":\n\ndata: 1\n\n");
        }
    }
}
