package org.hito.firms.overview.web;

import org.hito.identity.Role;
import org.hito.initiative.InitiativeSection;
import org.hito.initiative.SectionPage;
import org.hito.initiative.SectionPage.Reader;
import org.hito.platform.MenuEntry;
import org.hito.platform.MenuSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to the work with firms. */
@Configuration(proxyBeanMethods = false)
class FirmsMenu {

    @Bean
    MenuEntry servicesMenuEntry() {
        return MenuEntry.of(MenuSection.FIRMS, 20, "menu.services", "/services")
                .onlyFor(Role.DIRECTOR, Role.PROFESSIONAL, Role.SECRETARY, Role.AUDITOR);
    }

    @Bean
    MenuEntry receivablesMenuEntry() {
        return MenuEntry.of(MenuSection.FIRMS, 30, "menu.receivables", "/charges")
                .onlyFor(Role.DIRECTOR, Role.PROFESSIONAL, Role.SECRETARY, Role.AUDITOR);
    }

    @Bean
    SectionPage needsSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 30, "menu.initiative.needs", "/needs")
                .including("/referrals")
                .when(Reader::seesWork);
    }

    @Bean
    SectionPage servicesSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 40, "menu.services", "/services");
    }

    @Bean
    SectionPage eventsSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 50, "menu.initiative.events", "/encounters")
                .when(Reader::seesWork);
    }

    @Bean
    SectionPage tradeSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 55, "menu.initiative.trade", "/directory")
                .including("/deals")
                .when(Reader::seesWork);
    }

    @Bean
    SectionPage networksSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 60, "menu.initiative.networks", "/networks");
    }

    @Bean
    SectionPage anchorsSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 70, "menu.initiative.anchors", "/anchors")
                .when(Reader::seesWork);
    }

    @Bean
    SectionPage marketsSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 80, "business.abroad", "/markets")
                .when(Reader::seesWork)
                .when(reader -> reader.initiative().hasOperated());
    }

    @Bean
    SectionPage commitmentsSectionPage() {
        return SectionPage.of(InitiativeSection.FUNDING, 30, "commitment.title", "/commitments");
    }

    @Bean
    SectionPage receivablesSectionPage() {
        return SectionPage.of(
                        InitiativeSection.FUNDING,
                        20,
                        "menu.receivables",
                        initiative -> "/charges?initiative=" + initiative.id())
                .when(Reader::seesWork);
    }
}
