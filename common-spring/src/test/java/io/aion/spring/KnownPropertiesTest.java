package io.aion.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** Tests the startup check that rejects misspelt {@code aion.*} properties and environment variables. */
class KnownPropertiesTest {

    @Test
    void misspeltPropertyFailsTheStartAndSuggestsTheCorrectName() {
        assertThatThrownBy(() -> check("application.properties", Map.of("aion.rabbitmq.ulr", "amqp://x")))
                .isInstanceOf(UnknownPropertiesException.class)
                .hasMessageContaining("aion.rabbitmq.ulr")
                .hasMessageContaining("application.properties")
                .hasMessageContaining("did you mean aion.rabbitmq.url?");
    }

    @Test
    void validPropertiesPassInEverySpelling() {
        assertThatCode(() -> check(
                        "commandLineArgs",
                        Map.of(
                                "aion.rabbitmq.managementUrl", "http://x",
                                "aion.api.allowed-hosts[0]", "a",
                                "spring.main.banner-mode", "off")))
                .doesNotThrowAnyException();
    }

    @Test
    void onlyVariablesWithThePrefixOfARunningServiceAreChecked() {
        // The known properties show that status-kanban is the only service in this process.
        Set<String> known = Set.of("aion.home", "aion.status-kanban.grpc.port", "aion.status-kanban.file-every");
        Set<String> variables = Set.of(
                "AION_STATUS_KANBAN_GRPC_PORT",
                "AION_STATUS_KANBAN_GRPC_PROT",
                "AION_STATUSKANBAN_PORT",
                "AION_SERVICE_BROKER_NONSENSE",
                "AION_HOMME",
                "PATH");
        assertThat(KnownProperties.variableErrors(variables, known))
                .containsExactly(
                        "AION_STATUS_KANBAN_GRPC_PROT (environment): did you mean AION_STATUS_KANBAN_GRPC_PORT?");
    }

    @Test
    void environmentIsExcludedFromThePropertyCheck() {
        assertThatCode(() -> check(
                        StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
                        Map.of("aion.statuskanban.port", "tcp://10.0.0.1")))
                .doesNotThrowAnyException();
    }

    /** Runs the startup check on a property source with this name and content. */
    private static void check(String source, Map<String, Object> properties) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().remove(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
        environment.getPropertySources().addFirst(new MapPropertySource(source, properties));
        KnownProperties known = new KnownProperties();
        known.setEnvironment(environment);
        known.postProcessBeanFactory(new DefaultListableBeanFactory());
    }
}
