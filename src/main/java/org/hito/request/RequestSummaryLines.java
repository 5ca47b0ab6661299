package org.hito.request;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hito.form.FormValue;
import org.hito.workflow.task.answer.DoneStep;

/** Picks the answers that say what a request asks for, for the council's question, the minutes and mails. */
final class RequestSummaryLines {

    private static final int MAX_OTHER_ANSWERS = 8;
    private static final int MAX_LENGTH = 400;

    private RequestSummaryLines() {}

    /**
     * Every number, because one of them is the amount, and the first of the start form's other answers.
     *
     * @param startForm with its current answers
     * @param steps the latest answers to each form, which may add a figure such as a quoted price
     */
    static List<String> of(DoneStep startForm, List<DoneStep> steps) {
        List<String> lines = new ArrayList<>();
        int others = 0;
        for (FormValue value : FormValue.flatten(startForm.values()).toList()) {
            for (String line : DoneStep.pairs(value).toList()) {
                if (value.kind() == FormValue.Kind.NUMBER || ++others <= MAX_OTHER_ANSWERS) {
                    lines.add(oneLine(line));
                }
            }
        }
        lines.addAll(laterFigures(startForm, steps));
        return lines;
    }

    private static Collection<String> laterFigures(DoneStep startForm, List<DoneStep> steps) {
        Map<String, String> figures = new LinkedHashMap<>();
        steps.stream()
                .sorted(Comparator.comparing(DoneStep::at))
                .flatMap(it -> FormValue.flatten(it.values()))
                .filter(it -> it.kind() == FormValue.Kind.NUMBER)
                .forEach(it -> DoneStep.pairs(it).forEach(line -> figures.put(it.path(), oneLine(line))));
        FormValue.flatten(startForm.values()).forEach(it -> figures.remove(it.path()));
        return figures.values();
    }

    /** So that typed text cannot pass for a line that Hito wrote. */
    static String oneLine(String text) {
        return RequestSubject.shortened(text.replaceAll("\\s+", " "), MAX_LENGTH);
    }
}
