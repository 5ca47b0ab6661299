package org.hito.project.register;

import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.hito.workflow.task.answer.FormEntries;
import org.springframework.stereotype.Component;

/** Finds who proposed a project, revised its idea or formulated it, including corrections. */
@Component
public class ProjectAuthorship {

    private final FormEntries entries;

    ProjectAuthorship(FormEntries entries) {
        this.entries = entries;
    }

    /** Returns what each person did on the project, and when they first did it. */
    public Map<UUID, Map<AuthorRole, Instant>> of(Project project) {
        Map<UUID, Map<AuthorRole, Instant>> makers = new HashMap<>();
        add(makers, AuthorRole.PROPOSED, Map.of(project.proposer(), project.proposedAt()));
        for (AuthorRole role : AuthorRole.values()) {
            role.forms()
                    .forEach(form ->
                            add(makers, role, entries.authors(project.id().toString(), form)));
        }
        return makers;
    }

    private static void add(
            Map<UUID, Map<AuthorRole, Instant>> makers, AuthorRole authorRole, Map<UUID, Instant> people) {
        people.forEach((person, at) -> makers.computeIfAbsent(person, it -> new EnumMap<>(AuthorRole.class))
                .put(authorRole, at));
    }
}
