package io.aion.avis.picks;

import io.aion.avis.logs.output.BrokerLocation;
import io.aion.avis.picks.state.PickTime;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Asks the service broker whether it has stopped a roll-out, and picks that once. */
public final class RolloutWatch {

    private static final Logger LOG = LoggerFactory.getLogger(RolloutWatch.class);

    private final BrokerLocation broker;
    private final Picker picker;
    private final JsonMapper json;
    private final Clock clock;
    /** An earlier stop is known: a restart must not bring an acknowledged pick back. */
    private Instant knownUntil;

    public RolloutWatch(BrokerLocation broker, Picker picker, JsonMapper json, Clock clock) {
        this.broker = broker;
        this.picker = picker;
        this.json = json;
        this.clock = clock;
        knownUntil = clock.instant();
    }

    /** Asks once. Without an answer nothing changes. */
    void look() {
        Optional<URI> address = broker.address();
        if (address.isEmpty() || !picker.isLoaded()) {
            return;
        }
        try {
            JsonNode rollout = ExitWatch.ask(address.get() + "/api/rollout", json);
            if (rollout.path("state").asString("").equals("stopped")) {
                pick(rollout, Instant.parse(rollout.path("endedAt").asString()));
            }
        } catch (IOException | JacksonException e) {
            LOG.debug("the service broker does not tell the roll-out", e);
        }
    }

    private void pick(JsonNode rollout, Instant stoppedAt) {
        if (!stoppedAt.isAfter(knownUntil)) {
            return;
        }
        knownUntil = stoppedAt;
        PickTime now = new PickTime(clock.millis(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        picker.change(picks -> {
            picks.stoppedRollout(rollout.path("summary").asString(""), now);
            return true;
        });
    }
}
