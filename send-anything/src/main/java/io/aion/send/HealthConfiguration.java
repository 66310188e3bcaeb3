package io.aion.send;

import io.aion.fleet.health.HealthWatch;
import io.aion.fleet.health.HomeWatch;
import io.aion.fleet.help.HelpCaller;
import io.aion.fleet.workers.DeviceApi;
import io.aion.send.api.HealthController;
import io.aion.spring.AionHome;
import java.time.Clock;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The judgement of this device, and the calls for help. */
@Configuration(proxyBeanMethods = false)
@Import(HealthController.class)
class HealthConfiguration {

    @Bean
    HomeWatch homeWatch(AionHome home, LocalDeviceView device) {
        return new HomeWatch(home, device.view()::current);
    }

    @Bean
    HealthWatch healthWatch(DeviceApi api, HomeWatch home) {
        return new HealthWatch(api, home::troubles);
    }

    @Bean
    HelpCaller helpCaller(
            HealthWatch health,
            HomeWatch homeWatch,
            AionHome home,
            LocalDeviceView device,
            DeviceApi api,
            Clock clock) {
        return new HelpCaller(health, homeWatch, home, device.view()::current, device::name, api::send, clock);
    }

    @Bean
    ApplicationListener<ApplicationReadyEvent> helpCallerStart(HelpCaller caller) {
        return _ -> caller.start();
    }
}
