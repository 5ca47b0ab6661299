package org.hito.operation;

import org.hito.initiative.Phase;
import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.hito.initiative.page.SectionPage.Reader;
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
    SectionPage communicationsSectionPage() {
        return SectionPage.of(InitiativeSection.PLAN, 40, "menu.initiative.communications", "/communications")
                .when(reader -> reader.initiative().hasOperated())
                .rarelyUsed();
    }

    @Bean
    SectionPage continuitySectionPage() {
        return SectionPage.of(InitiativeSection.PLAN, 60, "menu.initiative.continuity", "/continuity")
                .ofOperation();
    }

    @Bean
    SectionPage agreementSectionPage() {
        return SectionPage.of(InitiativeSection.GOVERNANCE, 60, "menu.initiative.agreement", "/agreement")
                .when(reader -> reader.initiative()
                        .milestone(Phase.STRUCTURING)
                        .status()
                        .approved())
                .rarelyUsed();
    }

    @Bean
    SectionPage representationSectionPage() {
        return SectionPage.of(InitiativeSection.GOVERNANCE, 70, "menu.initiative.representation", "/representation")
                .rarelyUsed();
    }
}
