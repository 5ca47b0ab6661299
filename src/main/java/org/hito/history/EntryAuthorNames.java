package org.hito.history;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.audit.HistoryEntry;
import org.hito.audit.PeopleNames;
import org.hito.audit.PeopleNames.Name;
import org.hito.initiative.team.DirectorChanges;
import org.hito.initiative.team.DirectorChanges.DirectorChange;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Resolves the names of the authors of audit entries. An acting director is named together with the director whom they
 * replaced.
 */
@Component
class EntryAuthorNames {

    private final PeopleNames people;
    private final DirectorChanges directorChanges;
    private final MessageSource messages;

    EntryAuthorNames(PeopleNames people, DirectorChanges directorChanges, MessageSource messages) {
        this.people = people;
        this.directorChanges = directorChanges;
        this.messages = messages;
    }

    /** Returns a lookup of each entry's author; it returns null for entries by the process. */
    Function<HistoryEntry, @Nullable Name> in(List<HistoryEntry> entries) {
        List<DirectorChange> standIns = directorChanges.actingDirectorTerms(entries.stream()
                .flatMap(it -> new AuditStream(it.stream()).initiative().stream())
                .collect(Collectors.toSet()));
        Set<UUID> ids = new HashSet<>();
        entries.stream().map(HistoryEntry::actor).forEach(it -> add(ids, it));
        standIns.forEach(it -> ids.add(it.insteadOf()));
        Map<UUID, Name> names = people.names(ids);
        return entry -> who(entry, names, standIns);
    }

    private static void add(Set<UUID> ids, @Nullable UUID id) {
        if (id != null) {
            ids.add(id);
        }
    }

    private @Nullable Name who(HistoryEntry entry, Map<UUID, Name> names, List<DirectorChange> standIns) {
        UUID actingUser = entry.actor();
        Name name = actingUser == null ? null : names.get(actingUser);
        return actingUser == null || name == null
                ? name
                : new AuditStream(entry.stream())
                        .initiative()
                        .flatMap(it -> DirectorChanges.actedFor(standIns, it, actingUser, entry.at()))
                        .map(names::get)
                        .map(it -> new Name(name.username(), message(name.displayName(), it.displayName())))
                        .orElse(name);
    }

    private String message(String acted, String director) {
        return String.valueOf(messages.getMessage(
                "initiative.acted-for", new Object[] {acted, director}, LocaleContextHolder.getLocale()));
    }
}
