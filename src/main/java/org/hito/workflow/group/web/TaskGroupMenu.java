package org.hito.workflow.group.web;

import org.hito.identity.Role;
import org.hito.platform.layout.MenuEntry;
import org.hito.platform.layout.MenuSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The navigation link to the chamber's groups. */
@Configuration(proxyBeanMethods = false)
class TaskGroupMenu {

    @Bean
    MenuEntry taskGroupsMenuEntry() {
        return MenuEntry.of(MenuSection.ADMINISTRATION, 25, "task-group.list", "/task-groups")
                .onlyFor(Role.ADMINISTRATOR, Role.AUDITOR);
    }
}
