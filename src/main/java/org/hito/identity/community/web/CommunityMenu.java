package org.hito.identity.community.web;

import java.util.Set;
import org.hito.identity.Role;
import org.hito.platform.MenuEntry;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class CommunityMenu {

    @Bean
    MenuEntry communityEntry() {
        return new MenuEntry(
                "community.title",
                "/community",
                "settings",
                105,
                Set.of(Role.ADMINISTRATOR.name(), Role.AUDITOR.name()));
    }
}
