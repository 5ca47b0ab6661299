package org.hito.integration.webhook.web;

import org.hito.identity.Role;
import org.hito.platform.MenuEntry;
import org.hito.platform.MenuSection;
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
