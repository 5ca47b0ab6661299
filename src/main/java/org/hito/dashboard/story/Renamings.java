package org.hito.dashboard.story;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.HistoryEntry;
import org.hito.audit.SharedAuditEvents;
import org.hito.history.InitiativeHistory;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.initiative.Initiative;
import org.hito.platform.Ids;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.register.Projects;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Lets a story call the initiative and its projects by today's names, and tells when those changed. */
@Component
record Renamings(InitiativeHistory history, Projects projects, StoryTexts texts) {

    /** The events that give or change a name. */
    static final Set<String> EVENTS = Set.of(
            SharedAuditEvents.INITIATIVE_REGISTERED,
            SharedAuditEvents.INITIATIVE_REGISTRATION_CORRECTED,
            ProjectAuditEvents.PROPOSED,
            ProjectAuditEvents.IMPORTED,
            ProjectAuditEvents.IDEA_REVISED,
            ProjectAuditEvents.CORRECTED);

    private static final String NAME = "name";

    /** Describes the entries again if one has an earlier name. */
    List<DescribedEntry> withCurrentNames(Initiative initiative, List<DescribedEntry> entries) {
        Map<UUID, String> names = projects.names(initiative.id());
        List<HistoryEntry> logged = entries.stream().map(DescribedEntry::entry).toList();
        List<HistoryEntry> current = logged.stream()
                .map(it -> named(it, currentName(it, initiative, names)))
                .toList();
        return current.equals(logged) ? entries : history.describe(current);
    }

    /** Null unless the entry's name is that of the initiative, or of a project that still exists. */
    private static @Nullable String currentName(HistoryEntry entry, Initiative initiative, Map<UUID, String> names) {
        if (entry.event().startsWith("project.")) {
            return Ids.find(entry.text("project")).map(names::get).orElse(null);
        }
        return EVENTS.contains(entry.event()) ? initiative.name() : null;
    }

    private static HistoryEntry named(HistoryEntry entry, @Nullable String name) {
        Map<String, @Nullable Object> data = new HashMap<>(Objects.requireNonNullElse(entry.data(), Map.of()));
        return name == null || data.replace(NAME, name) == null ? entry : entry.with(data);
    }

    /** @param entries with the names that were logged */
    Stream<StoryLine> lines(Initiative initiative, List<DescribedEntry> entries) {
        Map<UUID, String> names = projects.names(initiative.id());
        Map<String, Object> latest = new HashMap<>();
        List<StoryLine> lines = new ArrayList<>();
        for (DescribedEntry described : entries) {
            HistoryEntry entry = described.entry();
            Object name = EVENTS.contains(entry.event()) ? loggedName(entry) : null;
            if (name == null || currentName(entry, initiative, names) == null) {
                continue;
            }
            String project = entry.text("project");
            Object before = name instanceof Map<?, ?> change ? change.get("before") : latest.get(project);
            Object after = name instanceof Map<?, ?> change ? change.get("after") : name;
            latest.put(project, String.valueOf(after));
            if (before != null && after != null && !before.equals(after)) {
                String text = texts.text(project.isEmpty() ? "story.renamed" : "story.project.renamed", before, after);
                lines.add(StoryLine.of(entry, text, List.of(), described.path(), "REGISTERED"));
            }
        }
        return lines.stream();
    }

    /** A name, or a map with {@code before} and {@code after}. A corrected registration has that among its changed answers. */
    private static @Nullable Object loggedName(HistoryEntry entry) {
        Map<String, @Nullable Object> data = Objects.requireNonNullElse(entry.data(), Map.of());
        return data.get("data") instanceof Map<?, ?> answers
                ? answers.get(NAME)
                : data.getOrDefault(NAME, data.get("registeredName"));
    }
}
