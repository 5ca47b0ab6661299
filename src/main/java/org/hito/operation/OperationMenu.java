package org.hito.operation;

import org.hito.initiative.InitiativeSection;
import org.hito.initiative.PagePart;
import org.hito.initiative.Phase;
import org.hito.initiative.SectionPage;
import org.hito.initiative.SectionPage.Reader;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to the pages of the operating years. */
@Configuration(proxyBeanMethods = false)
class OperationMenu {

    @Bean
    SectionPage annualPlanSectionPage() {
        return SectionPage.of(InitiativeSection.PLAN, 10, "initiative.tab.years", "/years")
                .when(reader -> reader.initiative().hasOperated())
                .when(Reader::seesDossier);
    }

    @Bean
    PagePart communicationsPart() {
        return PagePart.of("/years", 10, "menu.initiative.communications", "/communications")
                .when(reader -> reader.initiative().hasOperated());
    }

    @Bean
    SectionPage continuitySectionPage() {
        return SectionPage.of(InitiativeSection.PLAN, 60, "menu.initiative.continuity", "/continuity");
    }

    @Bean
    PagePart agreementPart() {
        return PagePart.of("/council", 10, "menu.initiative.agreement", "/agreement")
                .when(reader -> reader.initiative()
                        .milestone(Phase.STRUCTURING)
                        .status()
                        .approved());
    }

    @Bean
    SectionPage representationSectionPage() {
        return SectionPage.of(InitiativeSection.GOVERNANCE, 70, "menu.initiative.representation", "/representation");
    }
}
