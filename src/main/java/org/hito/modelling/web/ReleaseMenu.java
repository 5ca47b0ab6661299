package org.hito.modelling.web;

import org.hito.identity.Role;
import org.hito.platform.layout.MenuEntry;
import org.hito.platform.layout.MenuSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The navigation link to the model releases (versions of the chamber's processes and forms). */
@Configuration(proxyBeanMethods = false)
class ReleaseMenu {

    @Bean
    MenuEntry releasesMenuEntry() {
        return MenuEntry.of(MenuSection.ADMINISTRATION, 45, "model-release.menu", "/model-releases")
                .onlyFor(Role.ADMINISTRATOR, Role.AUDITOR);
    }
}
