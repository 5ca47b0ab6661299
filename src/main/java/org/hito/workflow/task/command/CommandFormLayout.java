package org.hito.workflow.task.command;

import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.hito.form.FieldError;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The page elements around a command's form.
 *
 * @param title a message key, as are lead and button; without a lead, the form's subject is used
 * @param about the form's subject as plain text, or null
 * @param path the page's path
 * @param branching whether answers determine which fields are shown; the fields are then re-rendered at {@code /fields}
 * @param back the link to the previous page
 * @param initiative the initiative that receives uploads, or null if the form takes none
 * @param warnings shows early what the command will ask about the entered data. Only the command decides whether to ask
 * @param anyway the message key of the button that confirms the warnings
 * @param drafts the path to which the page autosaves, or null for the default of all start forms
 */
public record CommandFormLayout(
        String title,
        @Nullable String lead,
        String button,
        @Nullable String about,
        String path,
        boolean branching,
        Crumb back,
        @Nullable UUID initiative,
        Function<ObjectNode, List<Warning>> warnings,
        String anyway,
        @Nullable String drafts) {

    private static final String ANYWAY = "inbox.start-form.anyway";

    public record Crumb(String path, String text) {}

    /**
     * @param look a link to check before continuing, or null
     * @param field the field that it is about; such a warning is shown along with errors in other fields. If null, it is
     *     shown only when there are no errors
     */
    public record Warning(
            String text, @Nullable Crumb look, @Nullable String field) {

        boolean isShownWith(List<FieldError> errors) {
            return errors.isEmpty()
                    || field != null
                            && errors.stream().noneMatch(it -> it.field().equals(field));
        }
    }

    public CommandFormLayout(
            String title,
            @Nullable String lead,
            String button,
            @Nullable String about,
            String path,
            boolean branching,
            Crumb back,
            @Nullable UUID initiative) {
        this(title, lead, button, about, path, branching, back, initiative, data -> List.of(), ANYWAY, null);
    }

    public CommandFormLayout warning(Function<ObjectNode, List<String>> of) {
        return warning(
                ANYWAY,
                of.andThen(texts ->
                        texts.stream().map(it -> new Warning(it, null, null)).toList()));
    }

    public CommandFormLayout warning(String anyway, Function<ObjectNode, List<Warning>> of) {
        return new CommandFormLayout(title, lead, button, about, path, branching, back, initiative, of, anyway, drafts);
    }

    /** The same page with another subject line. */
    public CommandFormLayout about(@Nullable String text) {
        return new CommandFormLayout(
                title, lead, button, text, path, branching, back, initiative, warnings, anyway, drafts);
    }

    /** The same page with other message keys. */
    public CommandFormLayout texts(String otherTitle, @Nullable String otherLead, String otherButton) {
        return new CommandFormLayout(
                otherTitle, otherLead, otherButton, about, path, branching, back, initiative, warnings, anyway, drafts);
    }

    /** The same page with another link back. */
    public CommandFormLayout back(String page, String text) {
        return new CommandFormLayout(
                title,
                lead,
                button,
                about,
                path,
                branching,
                new Crumb(page, text),
                initiative,
                warnings,
                anyway,
                drafts);
    }

    /** The same page for a subject that a query string completes. The form must not be branching. */
    public CommandFormLayout withQuery(String query) {
        return new CommandFormLayout(
                title, lead, button, about, path + "?" + query, branching, back, initiative, warnings, anyway, drafts);
    }

    public CommandFormLayout keepingDraftsAt(String place) {
        return new CommandFormLayout(
                title, lead, button, about, path, branching, back, initiative, warnings, anyway, place);
    }
}
