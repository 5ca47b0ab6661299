package org.hito.operation.founding;

import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to the checklist for setting up an initiative's advisory council, director and working groups. */
@Configuration(proxyBeanMethods = false)
class FoundingMenu {

    @Bean
    SectionPage foundingSectionPage(Foundings foundings) {
        return SectionPage.of(InitiativeSection.GOVERNANCE, 90, "menu.initiative.founding", "/founding")
                .when(reader -> !foundings.of(reader.initiative().id()).isEmpty())
                .onlyInItsSection();
    }
}
