package org.hito.command;

import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.hito.audit.ChangeLog;
import org.hito.audit.LastChanges;
import org.hito.form.FormValue;
import org.hito.platform.RequestPaths;
import org.hito.platform.i18n.DateFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.util.MultiValueMap;

/** Writes and checks the {@link FormVersion} of hand-written edit forms. Templates use it as {@code @formVersions}. */
@Component
public class FormVersions {

    private final LastChanges changes;
    private final MessageSource messages;
    private final DateFormatter dateFormatter;
    private final HttpServletRequest request;

    FormVersions(LastChanges changes, MessageSource messages, DateFormatter dateFormatter, HttpServletRequest request) {
        this.changes = changes;
        this.messages = messages;
        this.dateFormatter = dateFormatter;
        this.request = request;
    }

    /** The version of these stored values, by parameter name. */
    public String of(Map<String, ?> saved) {
        return FormVersion.of(saved.entrySet()).toString();
    }

    public String ofFields(List<EditField> fields) {
        Map<String, @Nullable Object> saved = new HashMap<>();
        fields.forEach(it -> saved.put(it.name(), it.saved()));
        return of(saved);
    }

    /** For a form that is shown again without being saved, as in a preview: keeps the version that it was opened with. */
    public String kept(String current) {
        return FormVersion.sent().map(FormVersion::toString).orElse(current);
    }

    /** A failed precondition is reported instead of the conflict, because saving again would not help. */
    @SuppressWarnings("unchecked")
    <S> void requireCurrent(CommandDefinition<S, ?> definition, S subject, FormVersion opened) {
        if (definition.command() instanceof InlineEdit
                && definition.command().precondition(subject).isGranted()) {
            InlineEdit<S> edit = (InlineEdit<S>) definition.command();
            Target posted = Target.of(request);
            requireCurrent(
                    opened,
                    edit.fields(subject, posted),
                    posted.parameters(),
                    edit.changes(subject),
                    definition.back(subject, posted).path());
        }
    }

    /**
     * Ends the request with the conflict page if another user has changed one of the fields. The caller holds the
     * {@link EditLock}.
     *
     * @param back the page to return to without saving
     */
    public void requireCurrent(
            FormVersion opened,
            List<EditField> fields,
            MultiValueMap<String, String> posted,
            @Nullable ChangeLog log,
            String back) {
        if (fields.stream().noneMatch(it -> conflicts(opened, it, posted))) {
            return;
        }
        Map<String, List<String>> input = new LinkedHashMap<>(posted);
        List<FormValue> theirs = new ArrayList<>();
        List<FormValue> mine = new ArrayList<>();
        List<String> contested = new ArrayList<>();
        for (EditField field : fields) {
            Collection<String> typed = field.typed(posted);
            boolean conflicts = conflicts(opened, field, posted);
            if (conflicts) {
                theirs.add(value(field, field.savedParameters()));
            }
            if (typed != null && !opened.had(field.name(), typed)) {
                mine.add(value(field, typed));
                if (conflicts) {
                    contested.add(text(field.label()));
                }
            } else if (typed != null && conflicts) {
                input.put(field.name(), field.savedParameters());
            }
        }
        input.remove("_csrf");
        input.put(FormVersion.PARAMETER, List.of(ofFields(fields)));
        EditConflict conflict =
                new EditConflict(log == null ? null : changes.of(log).orElse(null), theirs, contested);
        throw new StaleEditException(
                new StaleEditException.Page(conflict, mine, input, RequestPaths.of(request), back));
    }

    private static boolean conflicts(FormVersion opened, EditField field, MultiValueMap<String, String> posted) {
        Collection<String> typed = field.typed(posted);
        return typed == null
                ? !opened.had(field.name(), field.saved())
                : opened.conflicts(field.name(), field.saved(), typed);
    }

    private FormValue value(EditField field, Collection<String> values) {
        UnaryOperator<String> display = field.display();
        String shown = field.saved() instanceof Boolean
                ? text(values.contains("true") ? "conflict.yes" : "conflict.no")
                : values.stream()
                        .filter(it -> !it.isBlank())
                        .map(it -> display == null ? dateFormatter.formatIfDate(it) : text(display.apply(it)))
                        .collect(Collectors.joining(", "));
        return FormValue.of(field.name(), text(field.label()), shown.isEmpty() ? text("conflict.empty") : shown);
    }

    private String text(String keyOrText) {
        return Objects.requireNonNullElse(
                messages.getMessage(keyOrText, null, null, LocaleContextHolder.getLocale()), keyOrText);
    }
}
