package org.hito.history.web;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.hito.audit.HistoryEntry;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.workflow.WorkflowAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Combines the audit entries of a task that was created for every member of a council or committee into one line on a
 * history page, which links to each entry. The REST API and the exports list the entries separately.
 */
@Component
public class HistoryLineGrouper {

    private final MessageSource texts;

    HistoryLineGrouper(MessageSource texts) {
        this.texts = texts;
    }

    public List<HistoryLine> lines(List<DescribedEntry> entries, Function<HistoryEntry, String> path) {
        List<HistoryLine> lines = new ArrayList<>();
        for (int first = 0; first < entries.size(); ) {
            int end = first + 1;
            while (end < entries.size() && same(entries.get(first), entries.get(end))) {
                end++;
            }
            lines.add(line(entries.subList(first, end), path));
            first = end;
        }
        return lines;
    }

    private HistoryLine line(List<DescribedEntry> same, Function<HistoryEntry, String> path) {
        HistoryEntry first = same.get(0).entry();
        HistoryLine line = HistoryLine.of(same.get(0), path.apply(first));
        return same.size() == 1
                ? line
                : line.with(
                        sentence(line.text(), first, same.size()),
                        same.stream()
                                .skip(1)
                                .map(DescribedEntry::entry)
                                .map(it -> new HistoryLine.Other(it.seq(), path.apply(it)))
                                .toList());
    }

    /** Extends the sentence, replacing its full stop. */
    private String sentence(String one, HistoryEntry entry, int count) {
        String open = one.endsWith(".") ? one.substring(0, one.length() - 1) : one;
        Object[] values = {open, count};
        String anybody = texts.getMessage("portfolio.history.many", values, LocaleContextHolder.getLocale());
        return String.valueOf(texts.getMessage(
                "portfolio.history.many." + value(entry, "definition"),
                values,
                anybody,
                LocaleContextHolder.getLocale()));
    }

    /** The same step in two projects gives two lines, because each sentence names its project. */
    private static boolean same(DescribedEntry one, DescribedEntry other) {
        return one.entry().event().equals(WorkflowAuditEvents.TASK_CREATED)
                && other.entry().event().equals(WorkflowAuditEvents.TASK_CREATED)
                && one.sentence().equals(other.sentence());
    }

    private static @Nullable Object value(HistoryEntry entry, String key) {
        Map<String, @Nullable Object> data = entry.data();
        return data == null ? null : data.get(key);
    }
}
