package org.hito.statement.web;

import org.hito.identity.Role;
import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.hito.initiative.page.SectionPage.Reader;
import org.hito.platform.layout.MenuEntry;
import org.hito.platform.layout.MenuSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to the lists of funders. */
@Configuration(proxyBeanMethods = false)
class StatementMenu {

    @Bean
    MenuEntry statementsMenuEntry() {
        return MenuEntry.of(MenuSection.REPORTS, 15, "statement.list", "/statements")
                .onlyFor(Role.DIRECTOR, Role.PROFESSIONAL, Role.SECRETARY, Role.AUDITOR);
    }

    @Bean
    SectionPage statementsSectionPage() {
        return SectionPage.of(InitiativeSection.FUNDING, 30, "statement.list", "/statements")
                .when(Reader::seesWork);
    }
}
