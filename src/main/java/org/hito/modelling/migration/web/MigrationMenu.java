package org.hito.modelling.migration.web;

import org.hito.initiative.PagePart;
import org.hito.initiative.SectionPage;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Adds a panel to the page of an initiative's process diagram, for migrating its processes to the active model release.
 */
@Configuration(proxyBeanMethods = false)
class MigrationMenu {

    @Bean
    PagePart migrationPart() {
        return PagePart.of("/diagram", 10, "migration.title", "/migration").when(SectionPage.Reader::seesWork);
    }
}
