package io.aion.avis.picks;

import io.aion.avis.gateway.ServiceLocations;
import io.aion.spring.AionHome;
import java.time.Clock;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.json.JsonMapper;

/** Configures the selection, storage and notification of picks (important log lines). */
@Configuration(proxyBeanMethods = false)
@Import({
    LineFeed.class,
    Picker.class,
    PickErasure.class,
    PickRules.class,
    CrashPoller.class,
    TroublePoller.class,
    RuleTrial.class,
    PickController.class,
    RulesController.class
})
public class PicksConfiguration {

    /** Creates the notifier, which hands picks on to webhooks and microservices. */
    @Bean
    PickNotifier handOn(Picker picker, AionHome home, ServiceLocations services, JsonMapper json, Clock clock) {
        return new PickNotifier(picker, home, services, json, clock, PickNotifier.NotificationRetries.DEFAULT);
    }

    /** Creates the scheduler of the periodic tasks. Starting the scheduler also starts the {@link Picker}. */
    @Bean(initMethod = "start")
    PickScheduler pickRounds(
            Picker picker, PickRules rules, CrashPoller crashPoller, TroublePoller troublePoller, PickNotifier handOn) {
        return new PickScheduler(picker, rules, crashPoller, troublePoller, handOn);
    }
}
