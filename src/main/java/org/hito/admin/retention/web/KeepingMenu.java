package org.hito.admin.retention.web;

import java.util.Set;
import org.hito.identity.Role;
import org.hito.platform.MenuEntry;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class KeepingMenu {

    @Bean
    MenuEntry keepingEntry() {
        return new MenuEntry(
                "keeping.title", "/retention", "archive", 115, Set.of(Role.ADMINISTRATOR.name(), Role.AUDITOR.name()));
    }
}
