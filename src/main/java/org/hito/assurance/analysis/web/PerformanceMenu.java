package org.hito.assurance.analysis.web;

import org.hito.identity.Role;
import org.hito.platform.layout.MenuEntry;
import org.hito.platform.layout.MenuSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The navigation link to the performance of processes. Teams reach it from the diagram of their initiative. */
@Configuration(proxyBeanMethods = false)
class PerformanceMenu {

    @Bean
    MenuEntry performanceMenuEntry() {
        return MenuEntry.of(MenuSection.ADMINISTRATION, 47, "performance.menu", "/performance")
                .onlyFor(Role.ADMINISTRATOR, Role.AUDITOR);
    }
}
