package org.hito.publication;

import org.hito.identity.Role;
import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.hito.platform.layout.MenuEntry;
import org.hito.platform.layout.MenuSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to public pages and other communities. */
@Configuration(proxyBeanMethods = false)
class PublicationMenu {

    @Bean
    MenuEntry communitiesMenuEntry() {
        return MenuEntry.of(MenuSection.INITIATIVES, 30, "publication.network.menu", "/communities")
                .onlyFor(Role.ADMINISTRATOR, Role.AUDITOR, Role.DIRECTOR);
    }

    @Bean
    SectionPage clusterDocumentSectionPage() {
        return SectionPage.of(InitiativeSection.PLAN, 22, "cluster-document.title", "/document")
                .when(SectionPage.Reader::seesDossier);
    }

    @Bean
    SectionPage publicationSectionPage() {
        return SectionPage.of(InitiativeSection.GOVERNANCE, 80, "menu.initiative.publication", "/publications")
                .ofOperation();
    }
}
