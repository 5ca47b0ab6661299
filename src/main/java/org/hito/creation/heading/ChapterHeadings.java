package org.hito.creation.heading;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.hito.form.FormValue;
import org.springframework.context.MessageSource;

/**
 * The wording of one form in a dossier. A form speaks to whoever fills it in, and a dossier to its reader. The wording is
 * found by ids, because a deployed form cannot get new properties.
 */
public record ChapterHeadings(MessageSource messages, Locale locale, String form) {

    private static final String KEY = "creation.dossier.heading.";

    /** Groups and fields whose label would only repeat the heading above it. */
    private static final Set<String> UNTITLED = Set.of(
            "submit-milestone.Field_GroupSummary",
            "submit-milestone.summary",
            "submit-milestone.Field_GroupPoints",
            "submit-milestone.Field_GroupDeclaration",
            "formulate-hypothesis.Field_GroupBet",
            "formulate-hypothesis.hypothesis",
            "identify-actors.Field_GroupActors",
            "convene-actors.Field_Reception",
            "define-vision.Field_GroupVision",
            "define-vision.vision",
            "describe-background.currentSituation");

    private static final Set<String> STATEMENTS = Set.of(
            "submit-milestone.request",
            "formulate-hypothesis.hypothesis",
            "define-vision.vision",
            "write-narrative.tagline");

    /** The words about the map stand directly below it, before its tables. */
    private static final String MAP_READING = "map-cluster.Field_GroupReading";

    private static final String REOPENED_STEPS = "answer-remarks.reopen";

    /** A longer text would be tiring to read in large type. */
    private static final int LONGEST_STATEMENT = 500;

    public String title(String own) {
        return message(form, own);
    }

    /** Returns the label of a group or a field, or an empty text if it needs none. */
    public String label(FormValue value) {
        return UNTITLED.contains(id(value)) ? "" : message(id(value), value.label());
    }

    /** Returns the answers with a reader's headings for their groups. */
    public List<FormValue> withHeadings(List<FormValue> values) {
        return values.stream()
                .map(it ->
                        it.kind() == FormValue.Kind.SECTION ? it.asSection(label(it), withHeadings(it.inside())) : it)
                .toList();
    }

    /** The reopened steps are stored as ids, and their form has no labels for them. Other answers do not change. */
    public FormValue withStepTitles(FormValue value) {
        if (!id(value).equals(REOPENED_STEPS)) {
            return value;
        }
        List<String> titles = value.items().stream().map(it -> message(it, it)).toList();
        return new FormValue(
                value.path(), value.label(), value.kind(), "", titles, List.of(), List.of(), List.of(), List.of());
    }

    public boolean comesFirst(FormValue value) {
        return id(value).equals(MAP_READING);
    }

    public boolean isStatement(FormValue value) {
        return STATEMENTS.contains(id(value)) && value.text().length() <= LONGEST_STATEMENT;
    }

    private String id(FormValue value) {
        return form + "." + value.path();
    }

    private String message(String id, String own) {
        return Objects.requireNonNullElse(messages.getMessage(KEY + id, null, null, locale), own);
    }
}
