package org.hito.assurance;

import org.hito.council.round.RoundAccess;
import org.hito.identity.Role;
import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.hito.initiative.page.SectionPage.Reader;
import org.hito.platform.layout.MenuEntry;
import org.hito.platform.layout.MenuSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to the auditor's tools. */
@Configuration(proxyBeanMethods = false)
class AssuranceMenu {

    @Bean
    MenuEntry auditSearchMenuEntry() {
        return MenuEntry.of(MenuSection.AUDIT, 20, "portfolio.audit.search", "/audit/search")
                .onlyFor(Role.AUDITOR);
    }

    @Bean
    MenuEntry sampleMenuEntry() {
        return MenuEntry.of(MenuSection.AUDIT, 30, "portfolio.audit.sample", "/audit/sample")
                .onlyFor(Role.AUDITOR);
    }

    @Bean
    MenuEntry redFlagsMenuEntry() {
        return MenuEntry.of(MenuSection.AUDIT, 40, "analysis.clues", "/audit/clues")
                .onlyFor(Role.AUDITOR);
    }

    @Bean
    MenuEntry timesMenuEntry() {
        return MenuEntry.of(MenuSection.AUDIT, 50, "analysis.times", "/audit/times")
                .onlyFor(Role.AUDITOR);
    }

    @Bean
    MenuEntry versionsMenuEntry() {
        return MenuEntry.of(MenuSection.AUDIT, 60, "analysis.versions", "/versions")
                .onlyFor(Role.AUDITOR);
    }

    @Bean
    MenuEntry findingsMenuEntry() {
        return MenuEntry.of(MenuSection.AUDIT, 80, "finding.title", "/findings").onlyFor(Role.AUDITOR);
    }

    @Bean
    SectionPage proofSectionPage(RoundAccess rounds) {
        return SectionPage.of(InitiativeSection.HISTORY, 30, "proof.offer.title", "/proof")
                .onlyInItsSection()
                .when(Reader::seesWork)
                .when(reader -> !rounds.areRestricted(reader.initiative().id()));
    }
}
