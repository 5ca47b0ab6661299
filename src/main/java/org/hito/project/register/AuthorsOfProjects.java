package org.hito.project.register;

import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.stereotype.Component;

/** Finds a project's authors: its proposer, the members of its working group, and the people who submitted work for it. */
@Component
public class AuthorsOfProjects {

    private final Projects projects;
    private final WorkingGroups groups;
    private final FormEntries entries;

    AuthorsOfProjects(Projects projects, WorkingGroups groups, FormEntries entries) {
        this.projects = projects;
        this.groups = groups;
        this.entries = entries;
    }

    public Set<UUID> authorsOf(UUID id) {
        Project project = projects.get(id);
        Set<UUID> authors = new HashSet<>();
        authors.add(project.proposer());
        groups.find(project.workingGroup()).ifPresent(it -> authors.addAll(it.members()));
        entries.about(id.toString()).stream().map(FormEntry::author).forEach(authors::add);
        return authors;
    }
}
