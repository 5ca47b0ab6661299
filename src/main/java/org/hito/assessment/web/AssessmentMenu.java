package org.hito.assessment.web;

import org.hito.assessment.questionnaire.Questionnaires;
import org.hito.identity.Role;
import org.hito.initiative.PagePart;
import org.hito.initiative.SectionPage;
import org.hito.platform.MenuEntry;
import org.hito.platform.MenuSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to assessments and questionnaires. */
@Configuration(proxyBeanMethods = false)
class AssessmentMenu {

    @Bean
    PagePart assessmentsPart() {
        return PagePart.of("/continuity", 20, "assessment.list", "/assessments")
                .unfolded()
                .when(SectionPage.Reader::seesWork);
    }

    @Bean
    MenuEntry questionnairesMenuEntry() {
        return MenuEntry.of(MenuSection.ADMINISTRATION, 45, "questionnaire.list", Questionnaires.PAGE)
                .onlyFor(Role.ADMINISTRATOR, Role.AUDITOR);
    }
}
