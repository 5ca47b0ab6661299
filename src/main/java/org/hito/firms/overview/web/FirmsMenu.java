package org.hito.firms.overview.web;

import org.hito.identity.Role;
import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.hito.initiative.page.SectionPage.Reader;
import org.hito.platform.layout.MenuEntry;
import org.hito.platform.layout.MenuSection;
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
    SectionPage anchorsSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 60, "anchor.title", "/anchors")
                .when(Reader::seesWork)
                .rarelyUsed();
    }

    @Bean
    SectionPage interactionsSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 15, "interaction.title", "/interactions")
                .when(Reader::seesWork)
                .ofOperation();
    }

    @Bean
    SectionPage needsSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 20, "menu.initiative.needs", "/needs")
                .when(Reader::seesWork)
                .ofOperation();
    }

    @Bean
    SectionPage servicesSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 25, "menu.services", "/services")
                .ofOperation();
    }

    @Bean
    SectionPage referralsSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 27, "referral.title", "/referrals")
                .when(Reader::seesWork)
                .rarelyUsed();
    }

    @Bean
    SectionPage eventsSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 30, "menu.initiative.events", "/encounters")
                .when(Reader::seesWork);
    }

    @Bean
    SectionPage networksSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 35, "firm-network.title", "/networks")
                .rarelyUsed();
    }

    @Bean
    SectionPage tradeSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 40, "menu.initiative.trade", "/deals")
                .when(Reader::seesWork)
                .ofOperation()
                .filledFrom("/encounters");
    }

    @Bean
    SectionPage directorySectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 45, "search.type.listing", "/directory")
                .when(Reader::seesWork)
                .rarelyUsed();
    }

    @Bean
    SectionPage marketsSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 50, "business.abroad", "/markets")
                .when(Reader::seesWork)
                .when(reader -> reader.initiative().hasOperated())
                .rarelyUsed();
    }

    @Bean
    SectionPage commitmentsSectionPage() {
        return SectionPage.of(InitiativeSection.FUNDING, 25, "commitment.title", "/commitments");
    }

    @Bean
    SectionPage receivablesSectionPage() {
        return SectionPage.of(
                        InitiativeSection.FUNDING,
                        20,
                        "menu.receivables",
                        initiative -> "/charges?initiative=" + initiative.id() + "&status=&sort=status")
                .when(Reader::seesWork)
                .ofOperation()
                .filledFrom("/services");
    }
}
