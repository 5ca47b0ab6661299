package org.hito.modelling.migration.web;

import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Adds a panel to the page of an initiative's process diagram, for migrating its processes to the active model release.
 */
@Configuration(proxyBeanMethods = false)
class MigrationMenu {

    @Bean
    SectionPage migrationSectionPage() {
        return SectionPage.of(InitiativeSection.HISTORY, 50, "migration.title", "/migration")
                .when(SectionPage.Reader::seesWork)
                .rarelyUsed();
    }
}
