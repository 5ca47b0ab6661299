package org.hito.creation.importing;

import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to the record of an imported initiative. */
@Configuration(proxyBeanMethods = false)
class InitiativeImportMenu {

    @Bean
    SectionPage importSectionPage(InitiativeImportTable arrivals) {
        return SectionPage.of(InitiativeSection.HISTORY, 40, "menu.initiative.import", "/arrival")
                .onlyInItsSection()
                .when(reader -> arrivals.of(reader.initiative().id()).isPresent());
    }
}
