package org.hito.integration.table.web;

import org.hito.platform.layout.MenuEntry;
import org.hito.platform.layout.MenuSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The navigation link to the page of live tables (data feeds for Excel and Power BI). */
@Configuration(proxyBeanMethods = false)
class TableMenu {

    @Bean
    MenuEntry tablesMenuEntry() {
        return MenuEntry.of(MenuSection.REPORTS, 20, "tables.title", "/tables");
    }
}
