package org.hito.assessment.web;

import org.hito.assessment.questionnaire.Questionnaires;
import org.hito.identity.Role;
import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.hito.platform.layout.MenuEntry;
import org.hito.platform.layout.MenuSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to assessments and questionnaires. */
@Configuration(proxyBeanMethods = false)
class AssessmentMenu {

    @Bean
    SectionPage assessmentsSectionPage() {
        return SectionPage.of(InitiativeSection.PLAN, 70, "assessment.list", "/assessments")
                .when(SectionPage.Reader::seesWork)
                .rarelyUsed();
    }

    @Bean
    MenuEntry questionnairesMenuEntry() {
        return MenuEntry.of(MenuSection.ADMINISTRATION, 45, "questionnaire.list", Questionnaires.PAGE)
                .onlyFor(Role.ADMINISTRATOR, Role.AUDITOR);
    }
}
