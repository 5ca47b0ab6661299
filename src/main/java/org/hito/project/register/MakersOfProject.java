package org.hito.project.register;

import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.hito.workflow.task.FormEntries;
import org.springframework.stereotype.Component;

/** Finds who proposed a project, revised its idea or formulated it, including corrections. */
@Component
public class MakersOfProject {

    private final FormEntries entries;

    MakersOfProject(FormEntries entries) {
        this.entries = entries;
    }

    /** Returns what each person did on the project, and when they first did it. */
    public Map<UUID, Map<Making, Instant>> of(Project project) {
        Map<UUID, Map<Making, Instant>> makers = new HashMap<>();
        add(makers, Making.PROPOSED, Map.of(project.proposer(), project.proposedAt()));
        for (Making making : new Making[] {Making.REVISED, Making.FORMULATED}) {
            add(makers, making, entries.authors(project.id().toString(), making.form()));
        }
        return makers;
    }

    private static void add(Map<UUID, Map<Making, Instant>> makers, Making making, Map<UUID, Instant> people) {
        people.forEach((person, at) -> makers.computeIfAbsent(person, it -> new EnumMap<>(Making.class))
                .put(making, at));
    }
}
