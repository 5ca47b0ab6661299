package org.hito.admin;

import org.hito.identity.Role;
import org.hito.platform.layout.MenuEntry;
import org.hito.platform.layout.MenuSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to the maintenance pages. */
@Configuration(proxyBeanMethods = false)
class AdminMenu {

    @Bean
    MenuEntry retentionMenuEntry() {
        return MenuEntry.of(MenuSection.ADMINISTRATION, 50, "keeping.title", "/retention")
                .onlyFor(Role.ADMINISTRATOR, Role.AUDITOR);
    }

    @Bean
    MenuEntry incidentsMenuEntry() {
        return MenuEntry.of(MenuSection.ADMINISTRATION, 60, "menu.incidents", "/incidents")
                .onlyFor(Role.ADMINISTRATOR, Role.AUDITOR);
    }

    @Bean
    MenuEntry setupMenuEntry() {
        return MenuEntry.of(MenuSection.ADMINISTRATION, 70, "menu.setup", "/setup-warnings")
                .onlyFor(Role.ADMINISTRATOR, Role.AUDITOR);
    }

    @Bean
    MenuEntry exportMenuEntry() {
        return MenuEntry.of(MenuSection.ADMINISTRATION, 80, "menu.export", "/community/export")
                .onlyFor(Role.ADMINISTRATOR);
    }
}
