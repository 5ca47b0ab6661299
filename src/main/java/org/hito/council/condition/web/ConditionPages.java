package org.hito.council.condition.web;

import java.util.UUID;
import org.hito.council.condition.ConditionList;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.web.ListExport;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Which conditions wait to be met, by whom and until when; and each with its evidence and what the chair may do. */
@Controller
@RequestMapping("/conditions")
class ConditionPages {

    private static final int ROWS = 30;

    private final ConditionList list;
    private final ConditionViews views;

    ConditionPages(ConditionList list, ConditionViews views) {
        this.list = list;
        this.views = views;
    }

    @GetMapping
    String list(
            @RequestParam(required = false) @Nullable String initiative,
            @RequestParam(required = false) @Nullable String body,
            @RequestParam(defaultValue = "false") boolean all,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        ConditionList.Filter filter = new ConditionList.Filter(id(initiative), id(body), !all);
        model.addAttribute("conditions", list.page(filter, after, ROWS).with(views::of));
        model.addAttribute("initiativeId", id(initiative));
        model.addAttribute("bodyId", id(body));
        model.addAttribute("all", all);
        ListExport.offer(model, "conditions", next -> list.page(filter, next, PageLimit.MAX)
                        .with(views::of))
                .column("description", it -> it.text())
                .column("initiative", it -> it.initiative(), it -> it.name())
                .column("council", it -> it.body().name())
                .column("owner", it -> it.ownerName())
                .column("due", it -> it.due())
                .column("status", it -> it.status())
                .column("overdue", it -> it.late());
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
