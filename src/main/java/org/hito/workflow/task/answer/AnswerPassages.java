package org.hito.workflow.task.answer;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.audit.record.Passage;
import org.hito.form.FormSchema;
import org.hito.form.FormValue;
import org.hito.form.FormValues;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.FormTextSource;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Splits a form's answers into passages for the search: one for each typed answer, and one for each row of a list. */
@Component
public class AnswerPassages {

    private final DeployedForms forms;
    private final FormTextSource texts;
    private final MessageSource messages;

    AnswerPassages(DeployedForms forms, FormTextSource texts, MessageSource messages) {
        this.forms = forms;
        this.texts = texts;
        this.messages = messages;
    }

    /** The rows of a record's answers, for {@link PassageSource#versionOf}. */
    public static String rowsOf(String id) {
        return "inbox_entry WHERE business_key = CAST(%s AS text)".formatted(id);
    }

    public Stream<Passage> of(String deployment, String form, ObjectNode data, String place) {
        Locale locale = LocaleContextHolder.getLocale();
        DeployedForms.DeployedForm deployed = forms.in(deployment, form);
        FormSchema schema = deployed.schema().localised(texts.of(deployed, locale));
        return of(schema.title(), FormValues.of(schema, data, _ -> Optional.empty(), messages, locale), place);
    }

    public static Stream<Passage> of(@Nullable List<DoneStep> steps) {
        return steps == null ? Stream.empty() : steps.stream().flatMap(it -> of(it.title(), it.values(), ""));
    }

    private static Stream<Passage> of(String step, List<FormValue> values, String place) {
        return FormValue.flatten(values).flatMap(value -> {
            String label = value.label().isBlank() ? step : step + " › " + value.label();
            return value.kind() == FormValue.Kind.TABLE
                    ? value.rows().stream().flatMap(row -> typed(label, place, row))
                    : typed(label, place, List.of(value));
        });
    }

    /** A row with a text keeps its numbers, without which it would say little. */
    private static Stream<Passage> typed(String label, String place, List<FormValue> cells) {
        List<String> texts = new ArrayList<>();
        boolean hasText = false;
        for (FormValue cell : cells) {
            if (cell.kind() == FormValue.Kind.NUMBER) {
                texts.add(cell.text());
            } else {
                List<String> typed = typed(cell).toList();
                hasText |= typed.stream().anyMatch(it -> !it.isBlank());
                texts.addAll(typed);
            }
        }
        return hasText ? Passage.of(label, place, texts.toArray(String[]::new)) : Stream.empty();
    }

    private static Stream<String> typed(FormValue value) {
        return switch (value.kind()) {
            case LINE, PROSE -> Stream.of(value.text());
            case TABLE -> value.rows().stream().flatMap(List::stream).flatMap(AnswerPassages::typed);
            default -> Stream.empty();
        };
    }
}
