package io.aion.avis.gateway;

import io.aion.spring.ResponseType;
import java.util.Map;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves docs/reference/openapi.json, which the build copies into this package. */
@RestController
public final class OpenApiController {

    /** Returns the OpenAPI document of all services. */
    @GetMapping(path = "/api/openapi.json", produces = MediaType.APPLICATION_JSON_VALUE)
    @ResponseType(Map.class)
    public Resource document() {
        return new ClassPathResource("openapi.json", OpenApiController.class);
    }
}
