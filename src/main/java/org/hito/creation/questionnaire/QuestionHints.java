package org.hito.creation.questionnaire;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Says in words what a page shows or enforces around a question: its hint, its unit and when it is asked. */
final class QuestionHints {

    private final FormSchema schema;
    private final QuestionnaireTexts texts;

    QuestionHints(FormSchema schema, QuestionnaireTexts texts) {
        this.schema = schema;
        this.texts = texts;
    }

    /** Empty if there is nothing to say. */
    String of(FormField field) {
        return sentences(condition(field), field.type() == FieldType.FILES ? "" : field.help(), format(field));
    }

    /** A line for each column of a list about which there is something to say. A cell has no room for choices, so they are here. */
    List<String> ofColumns(List<FormField> columns) {
        List<String> lines = new ArrayList<>();
        for (FormField column : columns) {
            List<String> choices =
                    texts.choices(column).stream().map(FormOption::label).toList();
            boolean listed = !choices.isEmpty() && choices.size() <= AnswerCells.MOST_CHOICES;
            String hint = sentences(
                    of(column), listed ? texts.of("phase.questions.options", String.join(" · ", choices)) : "");
            if (!hint.isEmpty()) {
                lines.add("• " + column.label() + " — " + hint);
            }
        }
        List<String> optional = columns.stream()
                .filter(FormField::optional)
                .map(FormField::label)
                .toList();
        if (!optional.isEmpty()) {
            lines.add(texts.of("phase.questions.optional", String.join(" · ", optional)));
        }
        return lines;
    }

    private String format(FormField field) {
        return switch (field.type()) {
            case NUMBER -> field.unit().isEmpty() ? "" : texts.of("phase.questions.unit", field.unit());
            case DATE -> texts.of("phase.questions.date");
            case SELECT, RADIO -> field.path().contains(".") ? "" : texts.of("phase.questions.one");
            case CHECKLIST, TAGLIST -> texts.of("phase.questions.several");
            case FILES -> texts.of("phase.questions.files");
            default -> "";
        };
    }

    /** Names the answers for which a question is asked, if it depends on a single choice. Otherwise it names the questions. */
    private String condition(FormField field) {
        String level = field.path().substring(0, field.path().lastIndexOf('.') + 1);
        List<FormField> deciding = field.hide().stream()
                .flatMap(it -> it.reads().stream().sorted())
                .flatMap(key -> schema.field(level + key).stream())
                .toList();
        List<String> answers = deciding.size() == 1 ? answersThatAsk(field, deciding.get(0)) : List.of();
        if (!answers.isEmpty()) {
            return texts.of("phase.questions.only-if", deciding.get(0).label(), String.join(" · ", answers));
        }
        return deciding.stream()
                .map(it -> texts.of("phase.questions.depends", it.label()))
                .collect(Collectors.joining(" "));
    }

    private List<String> answersThatAsk(FormField field, FormField deciding) {
        ObjectNode answers = JsonNodeFactory.instance.objectNode();
        return switch (deciding.type()) {
            case CHECKBOX ->
                Stream.of(true, false)
                        .filter(it -> !field.isHiddenBy(answers.put(deciding.key(), it)))
                        .map(it -> texts.of(it ? "form.yes" : "form.no"))
                        .toList();
            case SELECT, RADIO ->
                deciding.options().stream()
                        .filter(it -> !field.isHiddenBy(answers.put(deciding.key(), it.value())))
                        .map(FormOption::label)
                        .toList();
            default -> List.of();
        };
    }

    private static String sentences(String... parts) {
        return Stream.of(parts).filter(it -> !it.isBlank()).collect(Collectors.joining(" "));
    }
}
