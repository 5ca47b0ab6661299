package org.hito.organisation.overview.web;

import org.hito.identity.Role;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.hito.platform.layout.MenuEntry;
import org.hito.platform.layout.MenuSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to organisations and their contributions. */
@Configuration(proxyBeanMethods = false)
class OrganisationMenu {

    @Bean
    MenuEntry directoryMenuEntry() {
        return MenuEntry.of(MenuSection.FIRMS, 10, "menu.directory", "/actors")
                .onlyFor(Role.DIRECTOR, Role.PROFESSIONAL, Role.SECRETARY, Role.AUDITOR)
                .including("/contacts", "/needs", "/referrals", "/listings", "/encounters", "/networks", "/anchors");
    }

    @Bean
    SectionPage actorsSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 10, "menu.initiative.actors", "/actors")
                .including("/enrolments");
    }

    @Bean
    SectionPage contactsSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 12, "actor.contacts", "/contacts")
                .when(reader -> reader.sight() == InitiativeAccess.Sight.TEAM);
    }

    @Bean
    SectionPage fundingSectionPage() {
        return SectionPage.of(InitiativeSection.FUNDING, 10, "menu.initiative.funding", "/funding");
    }
}
