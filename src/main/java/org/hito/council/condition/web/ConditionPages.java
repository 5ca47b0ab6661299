package org.hito.council.condition.web;

import java.util.UUID;
import org.hito.council.condition.ConditionList;
import org.hito.platform.Ids;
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
        model.addAttribute(
                "conditions",
                list.page(new ConditionList.Filter(id(initiative), id(body), !all), after, ROWS)
                        .with(views::of));
        model.addAttribute("initiativeId", id(initiative));
        model.addAttribute("bodyId", id(body));
        model.addAttribute("all", all);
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
