package org.hito.results.reading.web;

import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to indicators. */
@Configuration(proxyBeanMethods = false)
class ResultsMenu {

    @Bean
    SectionPage indicatorsSectionPage() {
        return SectionPage.of(InitiativeSection.PLAN, 30, "menu.initiative.indicators", "/results");
    }
}
