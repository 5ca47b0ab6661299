package org.hito.history.web;

import java.util.List;
import java.util.Map;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.history.AuditEntryFormatter;
import org.hito.history.AuditValueFormatter;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.history.TaskModelVersion;
import org.hito.workflow.WorkflowAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Fills the model of the page that shows one audit entry with all its data as readable text. */
@Component
class AuditEntryPages {

    private final AuditEntryFormatter entryFormatter;
    private final TaskModelVersion taskModelVersion;
    private final AuditValueFormatter valueFormatter;
    private final History history;

    AuditEntryPages(
            AuditEntryFormatter entryFormatter,
            TaskModelVersion taskModelVersion,
            AuditValueFormatter valueFormatter,
            History history) {
        this.entryFormatter = entryFormatter;
        this.taskModelVersion = taskModelVersion;
        this.valueFormatter = valueFormatter;
        this.history = history;
    }

    /**
     * @param entries the base path of the entries of the same history
     * @param audited whether the user is auditing; ids and fingerprints are hidden from everybody else
     * @return the view name
     */
    String show(DescribedEntry describedEntry, String entries, boolean audited, Model model) {
        Map<String, @Nullable Object> data = describedEntry.entry().data();
        boolean form = describedEntry.entry().event().equals(WorkflowAuditEvents.TASK_SUBMITTED)
                && data != null
                && data.containsKey("data");
        model.addAttribute("told", describedEntry);
        model.addAttribute("entries", entries);
        model.addAttribute("before", neighbourSeq(describedEntry.entry(), -1));
        model.addAttribute("after", neighbourSeq(describedEntry.entry(), 1));
        model.addAttribute("audited", audited);
        String inForceThen = taskModelVersion.of(describedEntry.entry());
        model.addAttribute("modelInForce", inForceThen);
        model.addAttribute("modelName", inForceThen == null ? null : valueFormatter.ofReference(inForceThen));
        String reference = describedEntry.entry().reference();
        model.addAttribute("referenceName", reference == null ? null : valueFormatter.ofReference(reference));
        model.addAttribute(
                "line",
                HistoryLine.of(
                        describedEntry, entries + "/" + describedEntry.entry().seq()));
        model.addAttribute(
                "values",
                entryFormatter.lines(describedEntry.entry()).stream()
                        .filter(it -> !it.technical() || audited)
                        .toList());
        model.addAttribute(
                "form", form && data != null ? entryFormatter.form(String.valueOf(data.get("task"))) : List.of());
        // data that were removed outside Hito must not be shown as hidden from this user
        model.addAttribute(
                "cut",
                describedEntry.entry().event().equals(WorkflowAuditEvents.TASK_SUBMITTED)
                        && !form
                        && data != null
                        && data.containsKey("process"));
        return "history/history-entry";
    }

    /**
     * Returns the number of the entry at the given offset, or null if there is none. A user who may read one entry of a
     * history may read all of them.
     */
    private @Nullable Long neighbourSeq(HistoryEntry entry, int away) {
        long seq = entry.seq() + away;
        return history.at(List.of(new History.EntryRef(entry.stream(), seq))).isEmpty() ? null : seq;
    }
}
