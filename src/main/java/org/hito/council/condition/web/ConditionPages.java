package org.hito.council.condition.web;

import java.util.UUID;
import org.hito.council.condition.ConditionList;
import org.hito.council.round.ConditionStatus;
import org.hito.platform.Ids;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The pages for conditions: a list with owners and due dates, and a detail page with the evidence and the chair's actions. */
@Controller
@RequestMapping("/conditions")
class ConditionPages {

    private final ConditionList list;
    private final ConditionViews views;
    private final Lists lists;

    ConditionPages(ConditionList list, ConditionViews views, Lists lists) {
        this.list = list;
        this.views = views;
        this.lists = lists;
    }

    @GetMapping
    String list(
            @RequestParam(required = false) @Nullable String initiative,
            @RequestParam(required = false) @Nullable String body,
            @RequestParam(defaultValue = "false") boolean all,
            Model model) {
        ConditionList.Filter filter = new ConditionList.Filter(id(initiative), id(body), !all);
        model.addAttribute("initiativeId", id(initiative));
        model.addAttribute("bodyId", id(body));
        model.addAttribute("all", all);
        RecordList<ConditionView> table =
                lists.of("conditions", list.source(filter).with(views::of));
        Column<ConditionView> text = table.text("description", ConditionView::text)
                .sql("text")
                .searched()
                .link(it -> "/conditions/" + it.id());
        table.text("initiative", ConditionView::initiative, it -> it.name()).below(text);
        table.text("council", it -> it.body().name()).exportOnly();
        table.text("owner", ConditionView::ownerName)
                .sql("(SELECT display_name FROM person_view p WHERE p.id = r.owner)")
                .searched();
        table.date("due", ConditionView::due).sql("due").filter().lateIf(ConditionView::late);
        table.status("status", ConditionStatus.class, ConditionView::status).sql("status");
        table.flag("overdue", ConditionView::late).exportOnly();
        table.empty("gavel", "council.conditions.empty.title", "council.conditions.empty.text")
                .addTo(model);
        return "council/conditions";
    }

    private static @Nullable UUID id(@Nullable String filter) {
        return filter == null || filter.isEmpty() ? null : Ids.of(filter);
    }

    @GetMapping("/{id}")
    String condition(@PathVariable String id, Model model) {
        model.addAttribute("condition", views.of(list.visible(Ids.of(id))));
        return "council/condition";
    }
}
