package org.hito.demo;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.hito.initiative.list.InitiativeList;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.sql.PageLimit;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/** Looks up initiatives by the names used in the demo story. */
@Component
@Profile("demo")
class DemoInitiatives {

    private static final String DIRECTOR = "director";

    private final DemoActionRunner runner;
    private final CurrentUser currentUser;
    private final InitiativeList list;
    private final Map<String, UUID> ids = new HashMap<>();

    DemoInitiatives(DemoActionRunner runner, CurrentUser currentUser, InitiativeList list) {
        this.runner = runner;
        this.currentUser = currentUser;
        this.list = list;
    }

    UUID named(String name) {
        if (!ids.containsKey(name)) {
            currentUser
                    .as(
                            ActingUser.person(runner.id(DIRECTOR)),
                            () -> list.page(InitiativeList.Filter.ALL, null, PageLimit.DEFAULT))
                    .items()
                    .forEach(it -> ids.put(it.name(), it.id()));
        }
        UUID id = ids.get(name);
        if (id == null) {
            throw new IllegalStateException("The director leads no initiative " + name);
        }
        return id;
    }
}
