package org.hito.dashboard.web;

import org.hito.identity.Role;
import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.hito.initiative.page.SectionPage.Reader;
import org.hito.platform.layout.MenuEntry;
import org.hito.platform.layout.MenuSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to the pages that combine several modules. */
@Configuration(proxyBeanMethods = false)
class DashboardMenu {

    @Bean
    MenuEntry homeMenuEntry() {
        return MenuEntry.of(MenuSection.HOME, 10, "MenuSection.HOME", "/").including("/inbox", "/tasks", "/todos");
    }

    @Bean
    MenuEntry initiativesMenuEntry() {
        return MenuEntry.of(MenuSection.INITIATIVES, 10, "menu.initiatives", "/initiatives")
                .including(
                        "/cockpit",
                        "/indicators",
                        "/contributions",
                        "/representations",
                        "/goal-links",
                        "/letters",
                        "/requests");
    }

    @Bean
    MenuEntry activityMenuEntry() {
        return MenuEntry.of(MenuSection.INITIATIVES, 20, "portfolio.lately.title", "/lately")
                .onlyFor(Role.DIRECTOR, Role.PROFESSIONAL, Role.SECRETARY, Role.AUDITOR);
    }

    @Bean
    MenuEntry councilsMenuEntry() {
        return MenuEntry.of(MenuSection.COUNCILS, 10, "menu.councils", "/councils")
                .including("/sessions", "/rounds", "/opinions");
    }

    @Bean
    MenuEntry agendaMenuEntry() {
        return MenuEntry.of(MenuSection.COUNCILS, 20, "portfolio.ahead.title", "/cockpit/council")
                .onlyFor(Role.DIRECTOR, Role.PROFESSIONAL, Role.SECRETARY);
    }

    @Bean
    MenuEntry goalsMenuEntry() {
        return MenuEntry.of(MenuSection.COUNCILS, 90, "goal.list", "/goals");
    }

    @Bean
    MenuEntry calendarMenuEntry() {
        return MenuEntry.of(MenuSection.CALENDAR, 10, "MenuSection.CALENDAR", "/calendar");
    }

    @Bean
    MenuEntry reportsMenuEntry() {
        return MenuEntry.of(MenuSection.REPORTS, 10, "MenuSection.REPORTS", "/reports")
                .including("/cockpit/report");
    }

    @Bean
    MenuEntry auditMenuEntry() {
        return MenuEntry.of(MenuSection.AUDIT, 10, "portfolio.audit.streams", "/audit")
                .onlyFor(Role.AUDITOR);
    }

    @Bean
    MenuEntry systemLogMenuEntry() {
        return MenuEntry.of(MenuSection.AUDIT, 70, "portfolio.audit.system", "/audit/system")
                .onlyFor(Role.AUDITOR);
    }

    @Bean
    SectionPage overviewSectionPage() {
        return SectionPage.of(InitiativeSection.OVERVIEW, 10, "InitiativeSection.OVERVIEW", "");
    }

    @Bean
    SectionPage goalsSectionPage() {
        return SectionPage.of(InitiativeSection.PLAN, 35, "goal.list", "/goals")
                .when(reader -> reader.initiative().hasOperated())
                .rarelyUsed();
    }

    @Bean
    SectionPage drillSectionPage() {
        return SectionPage.of(InitiativeSection.PLAN, 65, "menu.initiative.drill", "/drill")
                .when(reader -> reader.initiative().status().open())
                .rarelyUsed();
    }

    @Bean
    SectionPage decisionsSectionPage() {
        return SectionPage.of(InitiativeSection.GOVERNANCE, 10, "council.decisions.title", "/council")
                .when(Reader::seesDecisions);
    }

    @Bean
    SectionPage activitySectionPage() {
        return SectionPage.of(InitiativeSection.HISTORY, 10, "menu.initiative.activity", "/history")
                .when(Reader::seesDecisions);
    }

    @Bean
    SectionPage diagramSectionPage() {
        return SectionPage.of(InitiativeSection.HISTORY, 20, "menu.initiative.diagram", "/diagram");
    }

    @Bean
    SectionPage storySectionPage() {
        return SectionPage.of(InitiativeSection.HISTORY, 5, "story.title", "/story")
                .when(Reader::seesDecisions);
    }
}
