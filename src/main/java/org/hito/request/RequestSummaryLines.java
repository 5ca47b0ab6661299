package org.hito.request;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.hito.form.FormValue;
import org.hito.workflow.task.DoneStep;

/** Picks the answers that say what a request asks for, for the council's question, the minutes and mails. */
final class RequestSummaryLines {

    private static final int MAX_OTHER_ANSWERS = 8;
    private static final int MAX_LENGTH = 400;

    private RequestSummaryLines() {}

    /** Every number, because one of them is the amount, and the first of the other answers. */
    static List<String> of(DoneStep startForm) {
        List<String> lines = new ArrayList<>();
        int others = 0;
        for (FormValue value : flatten(startForm.values()).toList()) {
            for (String line : DoneStep.pairs(value).toList()) {
                if (value.kind() == FormValue.Kind.NUMBER || ++others <= MAX_OTHER_ANSWERS) {
                    lines.add(oneLine(line));
                }
            }
        }
        return lines;
    }

    /** So that typed text cannot pass for a line that Hito wrote. */
    static String oneLine(String text) {
        return RequestSubject.shortened(text.replaceAll("\\s+", " "), MAX_LENGTH);
    }

    private static Stream<FormValue> flatten(List<FormValue> values) {
        return values.stream()
                .flatMap(it -> it.kind() == FormValue.Kind.SECTION ? flatten(it.inside()) : Stream.of(it));
    }
}
