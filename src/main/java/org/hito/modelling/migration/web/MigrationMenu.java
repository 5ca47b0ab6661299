package org.hito.modelling.migration.web;

import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamRole;
import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Lists the page that migrates an initiative's processes to the active model release, for those who may do that. */
@Configuration(proxyBeanMethods = false)
class MigrationMenu {

    @Bean
    SectionPage migrationSectionPage(InitiativeAccess access, People people) {
        return SectionPage.of(InitiativeSection.HISTORY, 50, "migration.title", "/migration")
                .when(SectionPage.Reader::seesWork)
                .when(reader -> people.current().has(Role.ADMINISTRATOR)
                        || access.permission(reader.initiative(), TeamRole.DIRECTOR)
                                .isGranted())
                .rarelyUsed();
    }
}
