package org.hito.integration.webhook.web;

import org.hito.identity.Role;
import org.hito.platform.layout.MenuEntry;
import org.hito.platform.layout.MenuSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class WebhookMenu {

    @Bean
    MenuEntry webhooksMenuEntry() {
        return MenuEntry.of(MenuSection.ADMINISTRATION, 47, "webhooks.title", "/webhooks")
                .onlyFor(Role.ADMINISTRATOR);
    }
}
