package org.hito.project.group;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.form.FormOption;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.springframework.stereotype.Component;

/** Lists the people who can join a working group: all enabled users except administrators and auditors. */
@Component
class Candidates {

    private final People people;

    Candidates(People people) {
        this.people = people;
    }

    /** @param members the current members, who are listed even if they no longer qualify */
    List<FormOption> options(Collection<UUID> members) {
        Map<UUID, PersonView> offered = new LinkedHashMap<>();
        people.enabled().stream().filter(it -> !it.oversees()).forEach(it -> offered.put(it.id(), it));
        people.all(members).values().forEach(it -> offered.putIfAbsent(it.id(), it));
        return offered.values().stream()
                .map(it -> new FormOption(it.id().toString(), it.displayName()))
                .toList();
    }
}
