package org.hito.project.register.web;

import org.hito.identity.Role;
import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.hito.initiative.page.SectionPage.Reader;
import org.hito.platform.layout.MenuEntry;
import org.hito.platform.layout.MenuSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to projects and working groups. */
@Configuration(proxyBeanMethods = false)
class ProjectMenu {

    @Bean
    MenuEntry projectsMenuEntry() {
        return MenuEntry.of(MenuSection.PROJECTS, 10, "MenuSection.PROJECTS", "/projects")
                .including("/groups");
    }

    @Bean
    MenuEntry gateDecisionsMenuEntry() {
        return MenuEntry.of(MenuSection.PROJECTS, 20, "export.list.gate-decisions", "/gate-decisions")
                .onlyFor(Role.AUDITOR, Role.DIRECTOR, Role.PROFESSIONAL, Role.SECRETARY);
    }

    @Bean
    SectionPage boardSectionPage() {
        return SectionPage.of(InitiativeSection.PROJECTS, 10, "menu.initiative.board", "/projects");
    }

    @Bean
    SectionPage groupsSectionPage() {
        return SectionPage.of(InitiativeSection.PROJECTS, 20, "menu.initiative.groups", "/groups")
                .when(Reader::seesWork);
    }
}
