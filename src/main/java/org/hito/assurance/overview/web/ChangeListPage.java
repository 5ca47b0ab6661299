package org.hito.assurance.overview.web;

import java.util.List;
import org.hito.assurance.overview.LoggedEvents;
import org.hito.assurance.overview.LoggedEvents.LoggedEvent;
import org.hito.assurance.overview.LoggedEvents.Selection;
import org.hito.history.EntryChanges;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;

/** Lists for auditors what was corrected, annulled or otherwise changed, from what to what. */
@Controller
class ChangeListPage {

    private record Row(LoggedEvent event, List<EntryChanges.ChangedValue> changes) {}

    private final LoggedEvents events;
    private final EntryChanges changes;
    private final Lists lists;

    ChangeListPage(LoggedEvents events, EntryChanges changes, Lists lists) {
        this.events = events;
        this.changes = changes;
        this.lists = lists;
    }

    @GetMapping("/audit/corrections")
    String page(Model model) {
        RecordList<Row> list =
                lists.of("corrections", events.of(Selection.CHANGES).with(it -> rows(events.load(it))));
        var title = list.text("description", it -> it.event.described().sentence())
                .link(it -> it.event.described().path())
                .note(ChangeListPage::unsaidReason);
        list.label("kind", LoggedEvents.ChangeKind.class, it -> it.event.kind())
                .labels("corrections.kind")
                .sql("kind")
                .filter()
                .below(title);
        list.text(
                "changes",
                it -> it.changes.stream().map(EntryChanges.ChangedValue::line).toList());
        list.text("reasons", it -> it.event.entry().text("grounds")).exportOnly();
        EventColumns.add(list, Row::event);
        list.empty("corrections.none").addTo(model);
        model.addAttribute("lead", "corrections.lead");
        return "fragments/list-page";
    }

    private static String unsaidReason(Row row) {
        String reason = row.event.entry().text("grounds");
        return row.event.described().sentence().contains(reason) ? "" : reason;
    }

    private List<Row> rows(List<LoggedEvent> page) {
        var changed = changes.in(page.stream().map(LoggedEvent::entry).toList());
        return page.stream().map(it -> new Row(it, changed.apply(it.entry()))).toList();
    }
}
