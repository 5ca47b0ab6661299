package org.hito.project.document;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.hito.council.item.MessageLineTemplates;
import org.hito.project.assessment.Assessment;
import org.hito.project.assessment.GateDecision;
import org.hito.project.assessment.ScopeFlag;
import org.hito.project.register.Gate;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Provides the localised text for a project's reviews: criteria, warnings about its scope, and decisions. */
@Component
public class ProjectTexts {

    private final MessageSource messages;

    ProjectTexts(MessageSource messages) {
        this.messages = messages;
    }

    List<String> unmet(Assessment found) {
        return unmet(found.unmet());
    }

    public List<String> unmet(List<String> criteria) {
        return criteria.stream().map(it -> text("project.must." + it)).toList();
    }

    List<ProjectView.Criterion> criteria(Assessment found) {
        return found.parts().stream()
                .map(it -> new ProjectView.Criterion(
                        text("project.criterion." + it.criterion()),
                        text("project.rating." + it.rating()),
                        it.weight(),
                        it.points()))
                .toList();
    }

    List<ProjectView.Flag> flags(List<ScopeFlag> flags) {
        return flags.stream()
                .map(it -> new ProjectView.Flag(it.rule(), text(it.key()), it.answer()))
                .toList();
    }

    /** Returns the reason for a decision. A council's decision starts with a line that says the council decided. */
    public String grounds(GateDecision decision) {
        return decision.item() == null
                ? decision.grounds()
                : (text("project.council." + decision.outcome()) + "\n" + decision.grounds()).strip();
    }

    /** Returns the title under which a project is submitted to a body at a gate. */
    String title(Gate gate, String name, Locale language) {
        return messages.getMessage("project.item.title", new Object[] {gate.name(), name}, language);
    }

    /** Returns the name of a project sheet in a body's list of documents. */
    String sheetName(String reference, Object number, Locale language) {
        return messages.getMessage("project.item.paper", new Object[] {reference, number}, language);
    }

    /** Falls back to the key, because a region may add criteria that have no translation. */
    public String text(String key, Object... args) {
        return Objects.requireNonNullElse(messages.getMessage(key, args, key, LocaleContextHolder.getLocale()), key);
    }

    List<String> lines(Locale language, String... keys) {
        return MessageLineTemplates.of(messages, language, keys);
    }
}
