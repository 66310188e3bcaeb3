package io.aion.avis;

import io.aion.avis.page.PageFiles;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;

/** avis-backend as built on a machine without npm, that is, without the web page. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import(AvisBackendConfiguration.class)
class WithoutPage {

    @Bean
    @Primary
    PageFiles noFiles() {
        return new PageFiles("/io/aion/avis/nothing/");
    }
}
