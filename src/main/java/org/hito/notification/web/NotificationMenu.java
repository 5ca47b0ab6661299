package org.hito.notification.web;

import org.hito.identity.DemoProfile;
import org.hito.identity.Role;
import org.hito.identity.community.SetupStep;
import org.hito.platform.community.PublicUrl;
import org.hito.platform.layout.MenuEntry;
import org.hito.platform.layout.MenuSection;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.core.annotation.Order;

@Configuration(proxyBeanMethods = false)
class NotificationMenu {

    @Bean
    MenuEntry mailQueueMenuEntry() {
        return MenuEntry.of(MenuSection.ADMINISTRATION, 40, "notification.queue.menu", "/mail-queue")
                .onlyFor(Role.ADMINISTRATOR, Role.AUDITOR);
    }

    @Bean
    MenuEntry notificationsMenuEntry() {
        return MenuEntry.of(MenuSection.ACCOUNT, 10, "menu.notifications", "/me/notifications");
    }

    /** The setup step for the mail server. Without one, users must check for pending work themselves. */
    @Bean
    @Order(10)
    SetupStep nameMailServer(@Value("${spring.mail.host:}") String host, PublicUrl publicUrl) {
        return new SetupStep.Simple("MAIL", "/mail-queue", true, () -> !host.isBlank() && publicUrl.isKnown());
    }

    @Bean
    @Profile(DemoProfile.NAME)
    MenuEntry demoMailsEntry() {
        return MenuEntry.of(MenuSection.ACCOUNT, 20, "notification.mails.menu", "/mails");
    }
}
