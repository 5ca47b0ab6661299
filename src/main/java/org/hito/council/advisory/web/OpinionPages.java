package org.hito.council.advisory.web;

import org.hito.council.item.ItemTitles;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.workflow.task.MyTasks;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The page of a consultation: the question, the answers so far, and a link to the user's own task. */
@Controller
class OpinionPages {

    private final OpinionViews views;
    private final MyTasks tasks;
    private final ItemTitles titles;

    OpinionPages(OpinionViews views, MyTasks tasks, ItemTitles titles) {
        this.views = views;
        this.tasks = tasks;
        this.titles = titles;
    }

    @GetMapping("/opinions/{id}")
    String opinion(@PathVariable String id, Model model) {
        OpinionView opinion = views.of(Ids.of(id));
        model.addAttribute("opinion", opinion);
        model.addAttribute("title", titles.say(opinion.title()));
        if (opinion.may("give")) {
            model.addAttribute("task", task(opinion));
        }
        return "council/opinion";
    }

    /** The id of the user's task for answering, or null. */
    private @Nullable String task(OpinionView opinion) {
        return tasks.page(opinion.initiative().id(), MyTasks.Scope.BOTH, null, PageLimit.MAX).items().stream()
                .filter(it -> it.definition().equals("give-opinion"))
                .map(MyTasks.TaskView::id)
                .findFirst()
                .orElse(null);
    }
}
