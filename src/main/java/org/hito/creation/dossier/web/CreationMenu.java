package org.hito.creation.dossier.web;

import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamRole;
import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.hito.initiative.page.SectionPage.Reader;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to the pages of the creation phases. */
@Configuration(proxyBeanMethods = false)
class CreationMenu {

    @Bean
    SectionPage dossierSectionPage() {
        return SectionPage.of(InitiativeSection.PLAN, 20, "menu.initiative.dossier", "/dossier")
                .when(Reader::seesDossier);
    }

    @Bean
    SectionPage scheduleSectionPage(InitiativeAccess access) {
        return SectionPage.of(InitiativeSection.PLAN, 25, "menu.initiative.schedule", "/plan")
                .onlyInItsSection()
                .when(reader -> reader.initiative().status().open())
                .when(reader -> reader.initiative().phase() != null)
                .when(reader -> access.permission(reader.initiative(), TeamRole.DIRECTOR)
                        .isGranted());
    }

    @Bean
    SectionPage mapSectionPage() {
        return SectionPage.of(InitiativeSection.PLAN, 45, "menu.initiative.map", "/map")
                .when(Reader::seesDossier)
                .rarelyUsed();
    }

    @Bean
    SectionPage revisionsSectionPage() {
        return SectionPage.of(InitiativeSection.PLAN, 46, "revision.list.title", "/strategy-revisions")
                .when(reader -> reader.initiative().hasApprovedStrategy())
                .rarelyUsed();
    }

    @Bean
    SectionPage teamSectionPage() {
        return SectionPage.of(InitiativeSection.GOVERNANCE, 20, "menu.initiative.people", "/direction");
    }
}
