package org.hito.workflow.migration;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;

/** Collects localised descriptions of what migrating an initiative to new process models changes. */
final class MigrationChangeList {

    private final List<MigrationChange> changes = new ArrayList<>();
    private final MessageSource messages;

    MigrationChangeList(MessageSource messages) {
        this.messages = messages;
    }

    void add(MigrationChange.Kind kind, String element, String key, Object... args) {
        changes.add(new MigrationChange(kind, element, text(key, args)));
    }

    /** For what holds for all instances of a process, such as those of several projects. */
    void addOnce(MigrationChange.Kind kind, String process, String key, String name) {
        if (changes.stream().noneMatch(it -> it.kind() == kind && it.element().equals(process))) {
            add(kind, process, key, name);
        }
    }

    String text(String key, Object... args) {
        return messages.getMessage("migration.change." + key, args, LocaleContextHolder.getLocale());
    }

    /** The order does not depend on generated ids, so a migration and its rehearsal give equal lists. */
    List<MigrationChange> sorted() {
        return changes.stream()
                .sorted(Comparator.comparing(MigrationChange::kind)
                        .thenComparing(MigrationChange::element)
                        .thenComparing(MigrationChange::text))
                .toList();
    }
}
