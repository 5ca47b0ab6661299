package org.hito.finance.ledger.web;

import org.hito.identity.Role;
import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.hito.platform.layout.MenuEntry;
import org.hito.platform.layout.MenuSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to the ledger. */
@Configuration(proxyBeanMethods = false)
class LedgerMenu {

    @Bean
    MenuEntry ledgerMenuEntry() {
        return MenuEntry.of(MenuSection.REPORTS, 14, "ledger.title", "/movements")
                .onlyFor(Role.DIRECTOR, Role.PROFESSIONAL, Role.SECRETARY, Role.AUDITOR);
    }

    @Bean
    SectionPage ledgerSectionPage() {
        return SectionPage.of(InitiativeSection.FUNDING, 15, "ledger.title", "/movements")
                .when(SectionPage.Reader::seesWork);
    }
}
