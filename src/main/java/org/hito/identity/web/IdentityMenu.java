package org.hito.identity.web;

import org.hito.identity.Role;
import org.hito.platform.layout.MenuEntry;
import org.hito.platform.layout.MenuSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to people and community settings. */
@Configuration(proxyBeanMethods = false)
class IdentityMenu {

    @Bean
    MenuEntry peopleMenuEntry() {
        return MenuEntry.of(MenuSection.ADMINISTRATION, 10, "identity.people.title", "/people")
                .onlyFor(Role.ADMINISTRATOR, Role.AUDITOR)
                .including("/newcomers");
    }

    @Bean
    MenuEntry invitationsMenuEntry() {
        return MenuEntry.of(MenuSection.ADMINISTRATION, 20, "menu.invitations", "/invitations")
                .onlyFor(Role.ADMINISTRATOR, Role.AUDITOR);
    }

    @Bean
    MenuEntry tokensMenuEntry() {
        return MenuEntry.of(MenuSection.ADMINISTRATION, 46, "place.tokens", "/tokens")
                .onlyFor(Role.ADMINISTRATOR, Role.AUDITOR)
                .including("/service-accounts");
    }

    @Bean
    MenuEntry communityMenuEntry() {
        return MenuEntry.of(MenuSection.ADMINISTRATION, 30, "community.title", "/community")
                .onlyFor(Role.ADMINISTRATOR, Role.AUDITOR);
    }
}
