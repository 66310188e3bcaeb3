package io.aion.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

/**
 * Tests the servlet filter that checks the host, origin, token and body size of API requests. An open path needs no
 * token: {@code /open/} is a prefix, and {@code /api/one} is an exact path.
 */
class ApiGuardTest {

    @TempDir
    Path folder;

    private AionHome home;
    private ApiGuard guard;

    @BeforeEach
    void guard() {
        home = new AionHome(folder);
        guard = new ApiGuard(
                ApiToken.readOrCreate(home),
                // The allowed hosts besides localhost, and a body limit of 10 bytes.
                new AionProperties.Api(List.of("device.example", "Edge-1.Example"), 10),
                List.of(new OpenPath("/open/"), new OpenPath("/api/one")));
    }

    @Test
    void readingNeedsNoTokenForAnAllowedHost() throws Exception {
        assertThat(responseStatus(request("GET", "localhost"))).isEqualTo(200);
        assertThat(responseStatus(request("GET", "device.example"))).isEqualTo(200);
        assertThat(responseStatus(request("GET", "edge-1.example"))).isEqualTo(200);
    }

    @Test
    void aForeignHostOrOriginIsRefused() throws Exception {
        assertThat(responseStatus(request("GET", "rebound.example"))).isEqualTo(421);

        MockHttpServletRequest fromPage = request("GET", "localhost");
        fromPage.addHeader("Origin", "https://elsewhere.example");
        assertThat(responseStatus(fromPage)).isEqualTo(403);
        MockHttpServletRequest opaque = request("GET", "localhost");
        // Browsers send this origin for sandboxed frames and local files.
        opaque.addHeader("Origin", "null");
        assertThat(responseStatus(opaque)).isEqualTo(403);
    }

    @Test
    void writingNeedsTheTokenFromTheHomeFolder() throws Exception {
        assertThat(responseStatus(request("PUT", "localhost"))).isEqualTo(401);

        MockHttpServletRequest wrong = request("PUT", "localhost");
        wrong.addHeader("Authorization", "Bearer guessed");
        assertThat(responseStatus(wrong)).isEqualTo(401);
        assertThat(responseStatus(withToken())).isEqualTo(200);
    }

    @Test
    void openPathNeedsNoTokenButOtherChecksStillApply() throws Exception {
        assertThat(responseStatus(postTo("/open/topic", "localhost"))).isEqualTo(200);
        assertThat(responseStatus(postTo("/opened", "localhost"))).isEqualTo(401);
        assertThat(responseStatus(postTo("/api/open/topic", "localhost"))).isEqualTo(401);
        assertThat(responseStatus(postTo("/api/one", "localhost"))).isEqualTo(200);
        assertThat(responseStatus(postTo("/api/one/more", "localhost"))).isEqualTo(401);
        assertThat(responseStatus(postTo("/api/ones", "localhost"))).isEqualTo(401);

        assertThat(responseStatus(postTo("/open/topic", "rebound.example"))).isEqualTo(421);
        MockHttpServletRequest fromPage = postTo("/open/topic", "localhost");
        fromPage.addHeader("Origin", "https://elsewhere.example");
        assertThat(responseStatus(fromPage)).isEqualTo(403);
        MockHttpServletRequest large = postTo("/open/topic", "localhost");
        large.setContent("eleven byte".getBytes(StandardCharsets.UTF_8));
        assertThat(responseStatus(large)).isEqualTo(413);
    }

    @Test
    void pathTraversalCannotEscapeAnOpenPath() throws Exception {
        for (String path : List.of(
                "/open/../api/services",
                "/open/%2e%2E/api/services",
                "/open/.%2e/api/services",
                "/open/..;/api/services",
                "/open/;x/../api/services",
                "/open/%2e%2e%2fapi/services",
                "/open/..%5Capi/services",
                "/open/.")) {
            assertThat(responseStatus(postTo(path, "localhost"))).as(path).isEqualTo(401);
        }
    }

    @Test
    void openPathMayContainHarmlessDotsAndEncodedCharacters() throws Exception {
        for (String path : List.of("/open/a.b", "/open/..a..b", "/open/...", "/open/a%20b", "/open/%E6%B8%A9")) {
            assertThat(responseStatus(postTo(path, "localhost"))).as(path).isEqualTo(200);
        }
    }

    @Test
    void aBodyOverTheLimitOrOfUnknownLengthIsRefused() throws Exception {
        MockHttpServletRequest large = withToken();
        large.setContent("eleven byte".getBytes(StandardCharsets.UTF_8));
        assertThat(responseStatus(large)).isEqualTo(413);

        MockHttpServletRequest chunked = withToken();
        chunked.addHeader("Transfer-Encoding", "chunked");
        assertThat(responseStatus(chunked)).isEqualTo(411);
    }

    @Test
    void tokenFileIsOwnerOnlyAndIsReused() throws Exception {
        String first = Files.readString(home.tokenFile());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(home.tokenFile())))
                .isEqualTo("rw-------");
        assertThat(ApiToken.readOrCreate(home).matches(first.strip())).isTrue();
        assertThat(Files.readString(home.tokenFile())).isEqualTo(first);
    }

    private static MockHttpServletRequest postTo(String path, String host) {
        MockHttpServletRequest request = request("POST", host);
        request.setRequestURI(path);
        return request;
    }

    private MockHttpServletRequest withToken() throws Exception {
        MockHttpServletRequest request = request("PUT", "localhost");
        request.addHeader(
                "Authorization", "Bearer " + Files.readString(home.tokenFile()).strip());
        return request;
    }

    private static MockHttpServletRequest request(String method, String host) {
        MockHttpServletRequest request = new MockHttpServletRequest(method, "/api/services");
        request.setServerName(host);
        return request;
    }

    private int responseStatus(MockHttpServletRequest request) throws Exception {
        MockHttpServletResponse response = new MockHttpServletResponse();
        guard.doFilter(request, response, new MockFilterChain());
        return response.getStatus();
    }
}
