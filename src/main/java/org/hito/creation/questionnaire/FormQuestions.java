package org.hito.creation.questionnaire;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.FormVersion;
import org.hito.form.FieldType;
import org.hito.form.FormDocuments;
import org.hito.form.FormField;
import org.hito.form.Markdown;
import org.hito.platform.print.Block;

/** Lays out the questions of one form, each with a code and a cell for its answer. */
final class FormQuestions {

    private static final int SECTION_LEVEL = 2;
    private static final int LOWEST_LEVEL = 3;
    private static final int LINES_FOR_PROSE = 4;

    private final int stepNumber;
    private final AnsweredForm form;
    private final QuestionnaireTexts texts;
    private final QuestionHints hints;
    private final AnswerCells cells;
    private final List<Block> blocks = new ArrayList<>();
    private final List<QuestionnaireExport.Question> questions = new ArrayList<>();
    private final List<QuestionnaireExport.Table> lists = new ArrayList<>();

    FormQuestions(int stepNumber, AnsweredForm form, FormDocuments files, QuestionnaireTexts texts) {
        this.stepNumber = stepNumber;
        this.form = form;
        this.texts = texts;
        this.hints = new QuestionHints(form.schema(), texts);
        this.cells = new AnswerCells(form.schema(), files, texts);
        form.schema().fields().forEach(it -> add(it, SECTION_LEVEL));
    }

    List<Block> blocks() {
        return List.copyOf(blocks);
    }

    QuestionnaireExport.Step exported(String formId, String title) {
        return new QuestionnaireExport.Step(formId, title, form.answers(), form.carriedRows(), questions, lists);
    }

    private void add(FormField field, int level) {
        if (!isAsked(field)) {
            return;
        }
        switch (field.type()) {
            case SEPARATOR -> {}
            case TEXT -> blocks.add(new Block.Paragraph(Block.Style.NOTE, Markdown.plain(field.text())));
            case GROUP -> addGroup(field, level);
            case LIST -> addList(field, level, field.label(), "");
            default -> addQuestion(field);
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
        return field.type() == FieldType.GROUP
                ? field.children().stream().anyMatch(this::isAnswered)
                : field.hasKey() && !FormVersion.isEmpty(field.valueIn(form.answers()));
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
        if (!group.label().isBlank()
                && group.children().size() == introduction.size() + 1
                && group.children().getLast().type() == FieldType.LIST) {
            addList(group.children().getLast(), level, group.label(), hint);
            return;
        }
        boolean repeatsItsQuestion =
                inputs.size() == 1 && inputs.get(0).label().equals(group.label()) && hint.isEmpty();
        boolean hasHeading = !group.label().isBlank() && !repeatsItsQuestion;
        if (hasHeading) {
            addHeading(level, group.label(), hint);
        } else if (!hint.isEmpty()) {
            blocks.add(new Block.Paragraph(Block.Style.NOTE, hint));
        }
        group.children().stream().skip(introduction.size()).forEach(it -> add(it, hasHeading ? level + 1 : level));
    }

    private void addList(FormField list, int level, String title, String hint) {
        ListTable table = new ListTable(nextCode(), list, list.valueIn(form.answers()), cells);
        String note = Stream.concat(Stream.of(hint, hints.of(list)), hints.ofColumns(table.columns()).stream())
                .collect(Collectors.joining("\n"));
        addHeading(level, texts.label(list, title), note.strip());
        lists.add(table.exported());
        blocks.add(table.block(form.finished()));
    }

    /** Consecutive questions share a table. */
    private void addQuestion(FormField field) {
        String answer = cells.withBoxes(field, field.valueIn(form.answers()));
        String code = field.readonly() || field.type() == FieldType.FILES ? "" : nextCode();
        if (!code.isEmpty()) {
            questions.add(new QuestionnaireExport.Question(code, texts.exported(field), answer));
        }
        List<Block.Question> items = new ArrayList<>();
        if (!blocks.isEmpty() && blocks.getLast() instanceof Block.Questions earlier) {
            items.addAll(earlier.items());
            blocks.removeLast();
        }
        int lines = field.type() == FieldType.TEXTAREA && !form.finished() ? LINES_FOR_PROSE : 1;
        items.add(new Block.Question(code, texts.label(field, field.label()), hints.of(field), answer, lines));
        blocks.add(new Block.Questions(items));
    }

    private String nextCode() {
        return stepNumber + "." + (questions.size() + lists.size() + 1);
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
