package io.aion.avis;

import static io.aion.avis.Service.assertProblem;
import static io.aion.avis.Service.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.OpenPath;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Tests who may call the open paths, which need no token, when they share the web page's port (as in the all-in-one
 * process). {@code /api/static/} holds static kanban (retained messages), which programs on other machines use.
 * {@code /api/output/} serves the output of microservices, and is open only on the machine itself.
 */
class OpenPathsTest {

    private static final String PEER = "Test-Peer";

    @TempDir
    Path home;

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({AvisBackendConfiguration.class, Calls.class})
    static class BesideOthers {

        @Bean
        OpenPath staticKanban() {
            return new OpenPath("/api/static/");
        }

        @Bean
        OpenPath output() {
            return new OpenPath("/api/output/");
        }
    }

    /** Provides the open paths, and a filter that simulates a connection from another machine. */
    @RestController
    static class Calls {

        @Bean
        FilterRegistrationBean<OncePerRequestFilter> otherMachine() {
            FilterRegistrationBean<OncePerRequestFilter> first =
                    new FilterRegistrationBean<>(new OncePerRequestFilter() {
                        @Override
                        protected void doFilterInternal(
                                HttpServletRequest request, HttpServletResponse response, FilterChain chain)
                                throws ServletException, IOException {
                            String peer = request.getHeader(PEER);
                            chain.doFilter(
                                    peer == null
                                            ? request
                                            : new HttpServletRequestWrapper(request) {
                                                @Override
                                                public String getRemoteAddr() {
                                                    return peer;
                                                }
                                            },
                                    response);
                        }
                    });
            first.setOrder(Ordered.HIGHEST_PRECEDENCE);
            return first;
        }

        @RequestMapping({"/api/static/lamp", "/api/output/lines"})
        String answer() {
            return "[]";
        }
    }

    @Test
    void accessDependsOnWhereACallComesFromAndWhetherAUserExists() throws Exception {
        try (EmbeddedStore store = EmbeddedStore.open(StoreOptions.inMemory());
                Service service =
                        new Service(BesideOthers.class, home, "--aion.mongodb.url=" + store.url() + "/open")) {
            HttpRequest.Builder outputCall = service.post("/api/output/lines", "{}");
            List<HttpRequest.Builder> staticKanbanCalls = List.of(
                    service.request("/api/static/lamp"),
                    service.post("/api/static/lamp", "{}"),
                    service.request("/api/static/lamp").DELETE());
            assertProblem(send(viaProxy(outputCall)), 401, "sign-in");
            for (HttpRequest.Builder call : staticKanbanCalls) {
                assertThat(send(viaProxy(call)).statusCode())
                        .as("static kanban are open while no user exists")
                        .isEqualTo(200);
            }

            String anna = "{\"role\":\"viewer\",\"password\":\"correct horse\"}";
            assertThat(send(withToken(service.request("/api/users/anna").PUT(BodyPublishers.ofString(anna)), service)
                                    .header("Content-Type", "application/json"))
                            .statusCode())
                    .isEqualTo(200);
            for (HttpRequest.Builder call : staticKanbanCalls) {
                assertProblem(send(viaProxy(call)), 401, "sign-in");
                assertThat(send(withToken(viaProxy(call), service)).statusCode())
                        .isEqualTo(200);
                assertThat(send(call).statusCode()).as("on the machine itself").isEqualTo(200);
                assertThat(send(fromOtherMachine(call)).statusCode())
                        .as("a direct call from another machine needs no token")
                        .isEqualTo(200);
                assertProblem(send(viaProxy(fromOtherMachine(call))), 401, "sign-in");
            }
            assertProblem(send(fromOtherMachine(outputCall)), 401, "sign-in");
            assertThat(send(outputCall).statusCode())
                    .as("on the machine itself")
                    .isEqualTo(200);
            // The sign-in endpoint stays reachable: it rejects the wrong code, not the caller.
            assertProblem(
                    send(viaProxy(service.post("/api/page/sign-in", "{\"code\":\"x\"}"))), 403, "this sign-in code");
        }
    }

    private static HttpRequest.Builder viaProxy(HttpRequest.Builder call) {
        return call.copy().header("X-Forwarded-Proto", "https");
    }

    private static HttpRequest.Builder fromOtherMachine(HttpRequest.Builder call) {
        return call.copy().header(PEER, "198.51.100.9");
    }

    private static HttpRequest.Builder withToken(HttpRequest.Builder call, Service service) throws Exception {
        return call.copy().header("Authorization", "Bearer " + service.token());
    }
}
