package org.hito.firms.overview.web;

import org.hito.identity.Role;
import org.hito.initiative.InitiativeSection;
import org.hito.initiative.PagePart;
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
    PagePart anchorsPart() {
        return PagePart.of("/actors", 10, "anchor.title", "/anchors").when(Reader::seesWork);
    }

    @Bean
    PagePart interactionsPart() {
        return PagePart.of("/actors", 5, "interaction.title", "/interactions").when(Reader::seesWork);
    }

    @Bean
    SectionPage needsSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 20, "menu.initiative.needs", "/needs")
                .when(Reader::seesWork);
    }

    @Bean
    PagePart servicesPart() {
        return PagePart.of("/needs", 10, "menu.services", "/services").unfolded();
    }

    @Bean
    PagePart referralsPart() {
        return PagePart.of("/needs", 20, "referral.title", "/referrals").when(Reader::seesWork);
    }

    @Bean
    SectionPage eventsSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 30, "menu.initiative.events", "/encounters")
                .when(Reader::seesWork);
    }

    @Bean
    PagePart networksPart() {
        return PagePart.of("/encounters", 10, "firm-network.title", "/networks").unfolded();
    }

    @Bean
    SectionPage tradeSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 40, "menu.initiative.trade", "/deals")
                .when(Reader::seesWork);
    }

    @Bean
    PagePart directoryPart() {
        return PagePart.of("/deals", 10, "search.type.listing", "/directory").when(Reader::seesWork);
    }

    @Bean
    PagePart marketsPart() {
        return PagePart.of("/deals", 20, "business.abroad", "/markets")
                .unfolded()
                .when(Reader::seesWork)
                .when(reader -> reader.initiative().hasOperated());
    }

    @Bean
    PagePart commitmentsPart() {
        return PagePart.of("/funding", 10, "commitment.title", "/commitments");
    }

    @Bean
    SectionPage receivablesSectionPage() {
        return SectionPage.of(
                        InitiativeSection.FUNDING,
                        20,
                        "menu.receivables",
                        initiative -> "/charges?initiative=" + initiative.id() + "&status=&sort=status")
                .when(Reader::seesWork);
    }
}
