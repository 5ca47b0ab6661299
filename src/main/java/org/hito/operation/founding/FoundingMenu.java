package org.hito.operation.founding;

import org.hito.initiative.PagePart;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Navigation links to the checklist for setting up an initiative's advisory council, director and working groups. */
@Configuration(proxyBeanMethods = false)
class FoundingMenu {

    @Bean
    PagePart foundingPart(Foundings foundings) {
        return PagePart.of("/direction", 30, "menu.initiative.founding", "/founding")
                .when(reader -> !foundings.of(reader.initiative().id()).isEmpty());
    }
}
