package org.hito.workflow.paste;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hito.form.FormField;
import org.hito.form.PasteSource;
import org.hito.spreadsheet.mapping.ProblemGroup;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.mapping.Remark;
import org.hito.spreadsheet.table.IgnoredPart;
import org.hito.spreadsheet.table.Sheet;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;

/** Collects what a paste left out, changed or has to ask. Equal remarks about one column become one message. */
final class PasteReport {

    private static final int LONGEST_QUOTE = 80;

    private final MessageSource texts;
    private final List<String> general = new ArrayList<>();
    private final List<ProblemGroup.Occurrence> inRows = new ArrayList<>();

    private final List<Question> questions = new ArrayList<>();

    PasteReport(MessageSource texts) {
        this.texts = texts;
    }

    void add(String key, Object... arguments) {
        general.add(text(key, arguments));
    }

    void ask(Question question) {
        questions.add(question);
    }

    boolean hasOpenQuestions() {
        return questions.stream().anyMatch(Question::open);
    }

    List<PasteSource.PasteQuestion> questions() {
        return questions.stream()
                .map(question -> {
                    Map<String, String> options = new LinkedHashMap<>();
                    question.options()
                            .forEach(it -> options.put(it.value(), it.label().in(texts)));
                    return new PasteSource.PasteQuestion(
                            question.key(),
                            question.text().in(texts),
                            options,
                            question.chosen().map(Question.Option::value).orElse(""));
                })
                .toList();
    }

    void addLeftOut(List<IgnoredPart> parts) {
        Remark.ofLeftOut(parts).forEach(it -> general.add(it.text().in(texts)));
    }

    void addRow(String key, Sheet.Line line, String words) {
        inRows.add(new ProblemGroup.Occurrence(line.number(), "", key, quote(words)));
    }

    void addCell(String key, Sheet.Line line, FormField field, String cell) {
        inRows.add(new ProblemGroup.Occurrence(line.number(), field.label(), key, quote(cell)));
    }

    /** Reports that a cell was taken to mean something that it does not say exactly. */
    void addAssumed(Sheet.Line line, FormField field, String cell, String meaning) {
        inRows.add(new ProblemGroup.Occurrence(
                line.number(), field.label(), "paste.assumed", text("paste.read-as", quote(cell), quote(meaning))));
    }

    /** Whether there is a remark about this cell. */
    boolean mentions(Sheet.Line line, FormField field) {
        return inRows.stream()
                .anyMatch(it -> it.row() == line.number() && it.place().equals(field.label()));
    }

    List<String> messages(int added, int completed) {
        List<String> messages = new ArrayList<>();
        messages.add(text("paste.summary", added, completed));
        messages.addAll(general);
        ProblemGroup.of(inRows.stream()).forEach(it -> messages.add(describe(it)));
        return List.copyOf(messages);
    }

    String quote(String words) {
        int[] start = words.codePoints().limit(LONGEST_QUOTE).toArray();
        String shown = new String(start, 0, start.length);
        return text("paste.quote", shown.replace('\n', ' ') + (shown.equals(words) ? "" : "…"));
    }

    /** Names every value, where an importer gives a few examples. */
    private String describe(ProblemGroup group) {
        String values = inRows.stream()
                .filter(it -> it.message().equals(group.message()) && it.place().equals(group.place()))
                .map(ProblemGroup.Occurrence::example)
                .distinct()
                .collect(Collectors.joining(", "));
        return text("paste.rows", group.rows().size(), group.rowRanges()) + " "
                + text(group.message(), values, group.place());
    }

    String text(String key, Object... arguments) {
        return texts.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }
}
