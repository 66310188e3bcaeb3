package orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.test.context.SpringBootTest;

/**
 * Tests the sample application of the Java guide. The script clients/java/guide/run replaces two placeholders in the
 * last test with the Spring Boot and Java versions that it builds with.
 */
@SpringBootTest
class SalesTest {

    @Test
    void aSaleIsStored(@Autowired Sales sales) {
        UUID id = UUID.randomUUID();
        sales.save(new Sale(id, BigDecimal.TEN));
        assertThat(sales.existsById(id)).isTrue();
    }

    @Test
    void applicationRunsOnItsOwnSpringBootAndJavaVersions() {
        assertThat(SpringBootVersion.getVersion()).isEqualTo("BOOT");
        assertThat(Runtime.version().feature()).isGreaterThanOrEqualTo(JAVA);
    }
}
