package org.hito.council.overview.web;

import java.util.Objects;
import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.hito.platform.layout.MenuEntry;
import org.hito.platform.layout.MenuSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to councils and their records. */
@Configuration(proxyBeanMethods = false)
class CouncilMenu {

    @Bean
    MenuEntry decisionsMenuEntry() {
        return MenuEntry.of(MenuSection.COUNCILS, 30, "council.decisions.title", "/decisions");
    }

    @Bean
    MenuEntry conditionsMenuEntry() {
        return MenuEntry.of(MenuSection.COUNCILS, 40, "council.conditions.title", "/conditions");
    }

    @Bean
    MenuEntry minutesMenuEntry() {
        return MenuEntry.of(MenuSection.COUNCILS, 50, "council.minutes.list", "/minutes");
    }

    @Bean
    MenuEntry bodiesMenuEntry() {
        return MenuEntry.of(MenuSection.COUNCILS, 60, "menu.bodies", "/bodies");
    }

    @Bean
    SectionPage councilSectionPage() {
        return SectionPage.of(
                        InitiativeSection.GOVERNANCE,
                        25,
                        "menu.initiative.council",
                        initiative -> "/bodies/" + initiative.body())
                .when(reader -> reader.initiative().body() != null)
                .when(reader -> !Objects.equals(
                        reader.initiative().body(), reader.initiative().advisoryBody()));
    }

    @Bean
    SectionPage advisersSectionPage() {
        return SectionPage.of(
                        InitiativeSection.GOVERNANCE,
                        26,
                        "BodyKind.ADVISORY_COUNCIL",
                        initiative -> "/bodies/" + initiative.advisoryBody())
                .when(reader -> reader.initiative().advisoryBody() != null);
    }
}
