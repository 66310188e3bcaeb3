package io.aion.messaging.receiving;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.messaging.ReaderSettings;
import io.aion.topology.Names;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests finding the service and instance number in the name of an input queue, {@code before.SERVICE.NUMBER}. Any other
 * name yields an empty instance, unless the reader's settings name one.
 */
class QueueOwnerTest {

    @Test
    void queueNameIdentifiesItsInstance() {
        assertThat(Names.instanceOf(Names.beforeQueue("a.b*#%c", 12))).isEqualTo(new Names.Instance("a.b*#%c", 12));
        assertThat(Names.instanceOf(Names.beforeQueue("a", 1234))).isEqualTo(new Names.Instance("a", 1234));
        for (String other :
                List.of("orders", "before.", "before.a", "before.a.x", "to.a.001", "before.a.12345678901")) {
            assertThat(Names.instanceOf(other)).as(other).isEqualTo(new Names.Instance("", 0));
        }
        assertThat(KanbanReader.instanceOf("orders", ReaderSettings.DEFAULT.withInstance("mine", 3)))
                .isEqualTo(new Names.Instance("mine", 3));
    }
}
