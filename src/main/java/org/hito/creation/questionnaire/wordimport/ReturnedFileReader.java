package org.hito.creation.questionnaire.wordimport;

import static org.hito.platform.print.word.WordContent.comparable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.creation.questionnaire.QuestionnaireExport;
import org.hito.creation.questionnaire.QuestionnaireExport.Question;
import org.hito.creation.questionnaire.QuestionnaireExport.Step;
import org.hito.platform.print.word.WordContent;
import org.hito.platform.print.word.WordContent.TableCell;
import org.jspecify.annotations.Nullable;

/** Finds the answers in a file by their visible codes, and names all text that is neither an answer nor Hito's. */
final class ReturnedFileReader {

    private static final Pattern PAGE_NUMBER = Pattern.compile(" ?\\d+$");

    private record Asked(Step step, Question question) {}

    private final QuestionnaireExport export;
    private final String exportCode;
    private final Map<String, Asked> questions = new HashMap<>();
    private final Map<String, ReturnedList> lists = new LinkedHashMap<>();
    private final Map<Step, Map<String, String>> answers = new IdentityHashMap<>();
    private final Set<String> missing = new HashSet<>();
    private final UnreadTexts unread = new UnreadTexts();

    /** The list that the current table holds. */
    private @Nullable ReturnedList list;

    /** The list that was read last, which a table without headings may continue. */
    private @Nullable ReturnedList lastList;

    private String place = "";

    private ReturnedFileReader(QuestionnaireExport export, String exportCode) {
        this.export = export;
        this.exportCode = exportCode;
        for (Step step : export.steps()) {
            step.questions().forEach(it -> questions.put(it.code(), new Asked(step, it)));
            step.lists().forEach(it -> lists.put(it.code(), new ReturnedList(step, it, unread)));
        }
        missing.addAll(questions.keySet());
        missing.addAll(lists.keySet());
    }

    static ReturnedFile read(WordContent content, QuestionnaireExport export, String exportCode) {
        ReturnedFileReader reader = new ReturnedFileReader(export, exportCode);
        content.parts().forEach(reader::read);
        return reader.result();
    }

    private void read(WordContent.Part part) {
        switch (part) {
            case WordContent.Paragraph(String text) -> {
                export.steps().stream()
                        .filter(it -> comparable(it.title()).equals(comparable(text)))
                        .forEach(it -> place = it.title());
                addOutside(text);
            }
            case WordContent.Row row -> read(row);
            case WordContent.Aside(var kind, String text) -> unread.add(UnreadReason.valueOf(kind.name()), place, text);
        }
    }

    private void read(WordContent.Row row) {
        List<TableCell> cells = row.cells();
        if (row.opensTable()) {
            list = null;
        }
        if (cells.isEmpty()) {
            return;
        }
        String code =
                cells.getFirst().merged() ? "" : comparable(cells.getFirst().text());
        Asked asked = questions.get(code);
        ReturnedList headed = lists.get(code);
        if (asked != null && cells.size() > 2 && hasLabel(cells.get(1), asked.question())) {
            list = null;
            missing.remove(code);
            addAnswer(asked, cells);
        } else if (headed != null && headed.readHeadings(cells)) {
            missing.remove(code);
            list = headed;
            lastList = headed;
            place = headed.place();
        } else {
            list = list == null && lastList != null && lastList.hasRow(code) ? lastList : list;
            if (list != null) {
                list.addRow(code, cells);
            } else {
                addOutside(cells.stream()
                        .map(it -> foreignLines(it.text()))
                        .filter(it -> !it.isEmpty())
                        .collect(Collectors.joining(" | ")));
            }
        }
    }

    /** A consultant's own table may number its rows like the questions. */
    private static boolean hasLabel(TableCell cell, Question question) {
        return comparable(cell.text()).contains(comparable(question.field().label()));
    }

    private void addAnswer(Asked asked, List<TableCell> cells) {
        Question question = asked.question();
        place = place(asked.step(), question.code(), question.field());
        addOutside(cells.get(1).text());
        String text = cells.get(2).text();
        if (!comparable(text).equals(comparable(question.text()))) {
            String first = answers.computeIfAbsent(asked.step(), _ -> new LinkedHashMap<>())
                    .putIfAbsent(question.field().path(), text);
            if (first != null && !first.equals(text)) {
                unread.add(UnreadReason.SECOND_ANSWER, place, text);
            }
        }
        cells.stream().skip(3).forEach(it -> addOutside(it.text()));
    }

    static String place(Step step, String code, QuestionnaireExport.Field field) {
        return step.title() + " › " + code + " " + field.label();
    }

    private void addOutside(String text) {
        String foreign = foreignLines(text);
        if (!foreign.isEmpty()) {
            unread.add(UnreadReason.OUTSIDE_ANSWERS, place, foreign);
        }
    }

    private String foreignLines(String text) {
        return text.lines().filter(it -> !isPrinted(it)).collect(Collectors.joining("\n"));
    }

    private boolean isPrinted(String text) {
        String line = comparable(text.replace(exportCode, ""));
        String unnumbered =
                text.contains(exportCode) ? PAGE_NUMBER.matcher(line).replaceFirst("") : line;
        return line.isEmpty()
                || export.lines().contains(unnumbered)
                || export.lines().contains(line.replaceFirst("^- ", ""));
    }

    private ReturnedFile result() {
        List<ReturnedFile.Step> steps = new ArrayList<>();
        for (Step step : export.steps()) {
            Map<String, List<ReturnedFile.Row>> changedLists = new LinkedHashMap<>();
            step.lists()
                    .forEach(table -> Objects.requireNonNull(lists.get(table.code()))
                            .changedRows()
                            .ifPresent(rows -> changedLists.put(table.list().path(), rows)));
            Map<String, String> changed = answers.getOrDefault(step, Map.of());
            if (!changed.isEmpty() || !changedLists.isEmpty()) {
                steps.add(new ReturnedFile.Step(step.form(), changed, changedLists));
            }
        }
        return new ReturnedFile(steps, missing, unread.list());
    }
}
