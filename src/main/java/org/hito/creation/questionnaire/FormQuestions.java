package org.hito.creation.questionnaire;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FieldType;
import org.hito.form.FormDocuments;
import org.hito.form.FormField;
import org.hito.form.FormValue;
import org.hito.form.FormValues;
import org.hito.form.Markdown;
import org.hito.platform.print.Block;

/** Lays out the questions of one form, each with its answer or with room to write one. */
final class FormQuestions {

    private static final int SECTION_LEVEL = 2;
    private static final int LOWEST_LEVEL = 3;

    private final AnsweredForm form;
    private final QuestionnaireTexts texts;
    private final QuestionHints hints;
    private final Map<String, FormValue> answers;
    private final List<Block> blocks = new ArrayList<>();

    FormQuestions(AnsweredForm form, FormDocuments files, QuestionnaireTexts texts) {
        this.form = form;
        this.texts = texts;
        this.hints = new QuestionHints(form.schema(), texts);
        this.answers = FormValue.flatten(
                        FormValues.of(form.schema(), form.answers(), files, texts.messages(), texts.language()))
                .filter(it -> !it.empty())
                .collect(Collectors.toMap(FormValue::path, it -> it, (first, second) -> first));
        form.schema().fields().forEach(it -> add(it, SECTION_LEVEL));
    }

    List<Block> blocks() {
        return List.copyOf(blocks);
    }

    private void add(FormField field, int level) {
        if (!isAsked(field)) {
            return;
        }
        switch (field.type()) {
            case SEPARATOR -> {}
            case TEXT -> blocks.add(new Block.Paragraph(Block.Style.NOTE, Markdown.plain(field.text())));
            case GROUP -> addGroup(field, level);
            default -> addQuestion(field, level);
        }
    }

    /** A finished step leaves out the questions that its answers have hidden. */
    private boolean isAsked(FormField field) {
        if (field.type() == FieldType.GROUP && field.children().stream().noneMatch(this::isAsked)) {
            return false;
        }
        if (isAnswered(field)) {
            return true;
        }
        boolean hidden = form.finished()
                && !form.answers().isEmpty()
                && !field.path().contains(".")
                && field.isHiddenBy(form.answers());
        return !hidden && !(field.readonly() && field.hasKey());
    }

    private boolean isAnswered(FormField field) {
        return answers.containsKey(field.path())
                || (field.type() == FieldType.GROUP && field.children().stream().anyMatch(this::isAnswered));
    }

    private void addGroup(FormField group, int level) {
        List<FormField> inputs = FormField.flatten(group.children());
        List<FormField> introduction = group.children().stream()
                .takeWhile(it -> it.type() == FieldType.TEXT)
                .toList();
        String hint = Stream.concat(
                        Stream.of(hints.of(group)),
                        introduction.stream().filter(this::isAsked).map(it -> Markdown.plain(it.text())))
                .collect(Collectors.joining("\n"))
                .strip();
        boolean repeatsItsQuestion =
                inputs.size() == 1 && inputs.get(0).label().equals(group.label()) && hint.isEmpty();
        boolean hasHeading = !group.label().isBlank() && !repeatsItsQuestion;
        if (hasHeading) {
            addHeading(level, group.label(), hint);
        } else {
            blocks.add(new Block.Paragraph(Block.Style.NOTE, hint));
        }
        group.children().stream().skip(introduction.size()).forEach(it -> add(it, hasHeading ? level + 1 : level));
    }

    private void addQuestion(FormField field, int level) {
        FormValue answer = answers.get(field.path());
        List<String> notes = new ArrayList<>(List.of(hints.of(field)));
        if (field.type() == FieldType.LIST) {
            notes.addAll(hints.ofColumns(field));
        }
        if (answer != null && form.isDraft(field)) {
            notes.add(texts.of("phase.questions.draft"));
        }
        addHeading(level, texts.label(field), String.join("\n", notes).strip());
        if (field.type() == FieldType.LIST) {
            blocks.add(ListTable.of(field, answer, form.finished(), texts));
        } else {
            AnswerSpace.of(field, answer, texts).ifPresent(blocks::add);
        }
    }

    private void addHeading(int level, String text, String note) {
        if (level <= LOWEST_LEVEL) {
            blocks.add(new Block.Heading(level, form.schema().id() + "-" + blocks.size(), text, note, false));
        } else {
            blocks.add(new Block.Paragraph(Block.Style.LABEL, text));
            blocks.add(new Block.Paragraph(Block.Style.NOTE, note));
        }
    }
}
