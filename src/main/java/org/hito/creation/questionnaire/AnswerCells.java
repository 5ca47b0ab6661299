package org.hito.creation.questionnaire;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.AnswerTables;
import org.hito.form.FormDocuments;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.form.FormValues;
import tools.jackson.databind.JsonNode;

/** Writes the answers of one form as the texts of cells. */
record AnswerCells(FormSchema schema, FormDocuments files, QuestionnaireTexts texts) {

    /** A question with more choices, such as a country, is answered in writing. */
    static final int MOST_CHOICES = 15;

    String text(FormField field, JsonNode answer) {
        return FormValues.one(schema, field.path(), answer, files, texts.messages(), texts.language())
                .map(AnswerTables::text)
                .orElse("");
    }

    /** Each choice has a line, so that a mark beside it is unambiguous. An answer that is no choice follows them. */
    String withBoxes(FormField field, JsonNode answer) {
        List<FormOption> choices = texts.choices(field);
        if (choices.isEmpty() || choices.size() > MOST_CHOICES || field.readonly()) {
            return text(field, answer);
        }
        List<String> chosen = (answer.isArray() ? answer.valueStream() : Stream.of(answer))
                .filter(it -> !it.isNull())
                .map(it -> it.asString(""))
                .filter(it -> !it.isEmpty())
                .toList();
        return Stream.concat(
                        choices.stream().map(it -> (chosen.contains(it.value()) ? "☒ " : "☐ ") + it.label()),
                        chosen.stream()
                                .filter(value -> choices.stream()
                                        .noneMatch(it -> it.value().equals(value)))
                                .map(it -> "☒ " + it))
                .collect(Collectors.joining("\n"));
    }
}
