package org.hito.creation.importing;

import org.hito.initiative.PagePart;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to the record of an imported initiative. */
@Configuration(proxyBeanMethods = false)
class InitiativeImportMenu {

    @Bean
    PagePart importPart(InitiativeImportTable arrivals) {
        return PagePart.of("/history", 30, "menu.initiative.import", "/arrival")
                .when(reader -> arrivals.of(reader.initiative().id()).isPresent());
    }
}
