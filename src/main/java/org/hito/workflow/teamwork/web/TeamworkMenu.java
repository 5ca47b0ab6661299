package org.hito.workflow.teamwork.web;

import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to the to-dos and comments of an initiative. */
@Configuration(proxyBeanMethods = false)
class TeamworkMenu {

    @Bean
    SectionPage todosSectionPage() {
        return SectionPage.of(InitiativeSection.OVERVIEW, 20, "todo.list", "/todos")
                .when(SectionPage.Reader::seesWork);
    }

    @Bean
    SectionPage commentsSectionPage() {
        return SectionPage.of(InitiativeSection.OVERVIEW, 30, "comment.list", "/comments")
                .when(SectionPage.Reader::seesWork);
    }
}
