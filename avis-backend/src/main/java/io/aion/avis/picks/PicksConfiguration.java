package io.aion.avis.picks;

import io.aion.avis.gateway.ServiceLocations;
import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.LineCopies;
import io.aion.avis.logs.store.LogStore;
import io.aion.avis.logs.store.LogWriter;
import io.aion.avis.picks.state.PickLimits;
import io.aion.spring.AionHome;
import io.aion.spring.TroubleReader;
import java.time.Clock;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.json.JsonMapper;

/** Picks: what finds them, keeps them and hands them on. */
@Configuration(proxyBeanMethods = false)
public class PicksConfiguration {

    @Bean
    LineFeed lineFeed() {
        return new LineFeed();
    }

    /** {@link Rounds} starts it. */
    @Bean
    Picker picker(LineFeed feed, LogWriter writer, BlockIndex index, LogStore store, PickLimits limits, Clock clock) {
        return new Picker(feed, writer, index, store, limits, clock);
    }

    @Bean
    LineCopies pickErasure(Picker picker) {
        return new PickErasure(picker);
    }

    @Bean
    PickRules pickRules(AionHome home, Picker picker) {
        return new PickRules(home, picker);
    }

    @Bean
    PickNotifier handOn(Picker picker, AionHome home, ServiceLocations services, JsonMapper json, Clock clock) {
        return new PickNotifier(picker, home, services, json, clock, PickNotifier.Tries.DEFAULT);
    }

    @Bean(initMethod = "start")
    Rounds pickRounds(
            Picker picker,
            PickRules rules,
            ServiceLocations services,
            TroubleReader troubles,
            PickNotifier handOn,
            JsonMapper json,
            Clock clock) {
        return new Rounds(
                picker,
                rules,
                new ExitWatch(services, picker, json),
                new TroublePicks(troubles, picker, clock),
                handOn);
    }

    @Bean
    PickController pickController(Picker picker, Clock clock, ConfigurableApplicationContext service) {
        return new PickController(picker, clock, service);
    }

    @Bean
    RulesController rulesController(PickRules rules, LogWriter writer, BlockIndex index, LogStore store, Clock clock) {
        return new RulesController(rules, new RuleTrial(writer, index, store, clock));
    }
}
