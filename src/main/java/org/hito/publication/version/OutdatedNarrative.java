package org.hito.publication.version;

import java.util.List;
import java.util.Locale;
import org.hito.creation.revision.StrategyRevised;
import org.hito.platform.text.NameNormaliser;
import org.hito.publication.page.PublicPage;
import org.hito.workflow.teamwork.DirectorTodos;
import org.springframework.context.MessageSource;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Gives the director a to-do if a revision has changed the narrative, and the public page does not have the new one. */
@Component
class OutdatedNarrative {

    private static final String FORM = "write-narrative";
    private static final List<String> FIELDS = List.of("tagline", "narrative");

    private final VersionTable table;
    private final DirectorTodos todos;
    private final MessageSource messages;

    OutdatedNarrative(VersionTable table, DirectorTodos todos, MessageSource messages) {
        this.table = table;
        this.todos = todos;
        this.messages = messages;
    }

    @EventListener
    void on(StrategyRevised event) {
        ObjectNode before = event.before().get(FORM);
        ObjectNode after = event.after().get(FORM);
        if (before == null || after == null) {
            return;
        }
        List<String> rewritten = FIELDS.stream()
                .filter(it -> !text(before, it).equals(text(after, it)))
                .map(it -> text(after, it))
                .toList();
        table.published(event.initiative())
                .filter(it -> rewritten.stream().anyMatch(text -> !has(it.page(), text)))
                .ifPresent(it -> {
                    Locale language = LocaleContextHolder.getLocale();
                    todos.raise(
                            key(it),
                            event.initiative(),
                            messages.getMessage("revision.todo.public-page", null, language),
                            messages.getMessage("revision.todo.public-page.details", null, language));
                });
    }

    /** The to-do ends with the version that it is about. */
    void replaced(PageVersion version) {
        todos.setDone(key(version), true);
    }

    private static boolean has(PublicPage page, String text) {
        return !text.isEmpty()
                && NameNormaliser.of(page.tagline() + " " + page.about()).contains(NameNormaliser.of(text));
    }

    private static String text(ObjectNode answers, String field) {
        return answers.path(field).asString("").strip();
    }

    private static String key(PageVersion version) {
        return "narrative revised " + version.id();
    }
}
