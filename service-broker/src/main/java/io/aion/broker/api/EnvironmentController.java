package io.aion.broker.api;

import io.aion.broker.runtime.LaunchResolver;
import io.aion.broker.runtime.Variables;
import io.aion.fleet.desired.DesiredFile;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.spring.ProblemException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the environment of an instance, so that a developer can run its program manually. */
@RestController
public record EnvironmentController(DesiredFile desiredFile, LaunchResolver launchResolver) {

    /**
     * The environment variables that AION sets for an instance.
     *
     * @param variables the values by name
     * @param withheld the names of confidential variables that are omitted
     */
    public record InstanceVariables(Map<String, String> variables, List<String> withheld) {}

    /**
     * Returns the variables of an instance. They include the RabbitMQ password of the microservices. The request is
     * therefore a POST, which requires the API token.
     */
    @PostMapping("/api/services/{name}/{number}/environment")
    public InstanceVariables environment(@PathVariable String name, @PathVariable int number) {
        ServicesFile file = desiredFile.current();
        Microservice service = file.microservice(name)
                .orElseThrow(() -> ProblemException.notFound(
                        "services.yml has no microservice " + name + file.suggestionFor(name)));
        if (service.isRule()) {
            throw ProblemException.conflict(name + " is a rule that runs inside AION, and has no process");
        }
        if (number < 1 || number > service.scale()) {
            throw ProblemException.notFound(
                    "the instances of " + name + " are numbered 1 to " + service.scale() + ", not " + number);
        }
        try {
            Variables resolved = launchResolver.variables(file, service, number);
            Map<String, String> visible = new TreeMap<>(resolved.values());
            // Withhold all confidential values, except for the RabbitMQ URL, which the program needs. If the
            // microservice sets that URL in its own `env`, withhold it too.
            List<String> withheld = resolved.confidentialNames().stream()
                    .filter(variable -> !variable.matches("AION_AMQP_URL|RABBITMQ_URL")
                            || service.env().containsKey(variable))
                    .sorted()
                    .toList();
            withheld.forEach(visible::remove);
            if ("".equals(visible.get("AION_AMQP_URL"))) {
                throw ProblemException.unavailable(
                        "AION has not created the RabbitMQ user for microservices yet; try again");
            }
            return new InstanceVariables(visible, withheld);
        } catch (IOException e) {
            throw ProblemException.conflict(String.valueOf(e.getMessage()));
        }
    }
}
