package org.hito.workflow.tasklist.web;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeChoice;
import org.hito.initiative.InitiativeChoices;
import org.hito.initiative.Team;
import org.hito.platform.CurrentUser;
import org.hito.platform.PageLimit;
import org.hito.platform.web.ListExport;
import org.hito.workflow.task.InAppNotifications;
import org.hito.workflow.task.PendingActionCollector;
import org.hito.workflow.tasklist.PendingItem;
import org.hito.workflow.tasklist.PendingWork;
import org.hito.workflow.tasklist.SavedView;
import org.hito.workflow.tasklist.SavedViews;
import org.hito.workflow.tasklist.TaskListFilter;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Shows the current user's pending work. Notifications appear only above the unfiltered list. */
@Controller
class TaskListPage {

    private static final int NOTICES = 20;

    private final PendingWork work;
    private final SavedViews views;
    private final InAppNotifications inAppNotifications;
    private final PendingActionCollector pendingActionCollector;
    private final InitiativeChoices choices;
    private final Team team;
    private final CurrentUser currentUser;

    TaskListPage(
            PendingWork work,
            SavedViews views,
            InAppNotifications inAppNotifications,
            PendingActionCollector pendingActionCollector,
            InitiativeChoices choices,
            Team team,
            CurrentUser currentUser) {
        this.work = work;
        this.views = views;
        this.inAppNotifications = inAppNotifications;
        this.pendingActionCollector = pendingActionCollector;
        this.choices = choices;
        this.team = team;
        this.currentUser = currentUser;
    }

    @GetMapping("/inbox")
    String inbox(
            @RequestParam(required = false) @Nullable String type,
            @RequestParam(required = false) @Nullable UUID initiative,
            @RequestParam(required = false) TaskListFilter.@Nullable DueWithin due,
            @RequestParam(required = false) @Nullable String scope,
            @RequestParam(required = false) @Nullable String called,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        TaskListFilter filter = work.filter(type, initiative, due, scope);
        InitiativeChoice choice = choices.seen(" AND " + InitiativeAccess.SEES_ANY, initiative, called);
        Optional<String> only = choice.urlOfSingleMatch("/inbox");
        if (only.isPresent()) {
            return "redirect:" + only.get();
        }
        boolean filtered = !filter.query().isEmpty();
        List<SavedView> saved = views.mine();
        model.addAttribute("filter", filter);
        model.addAttribute("filtered", filtered);
        model.addAttribute("choice", choice);
        model.addAttribute("types", work.types());
        model.addAttribute("periods", TaskListFilter.DueWithin.values());
        model.addAttribute("views", saved);
        model.addAttribute(
                "view",
                saved.stream()
                        .filter(it -> it.query().equals(filter.query()))
                        .findFirst()
                        .orElse(null));
        model.addAttribute(
                "inTeam",
                team.membershipsIfFew(currentUser.person())
                        .map(it -> !it.isEmpty())
                        .orElse(true));
        model.addAttribute("pending", work.page(filter, after, PageLimit.DEFAULT));
        model.addAttribute("notices", filtered ? List.of() : inAppNotifications.mine(NOTICES));
        model.addAttribute("awaited", filtered ? List.of() : pendingActionCollector.mine());
        ListExport.offer(model, "tasks", next -> work.page(filter, next, PageLimit.MAX))
                .column("title", PendingItem::title)
                .column("pending-type", it -> ListExport.text("deadline.kind." + it.type()))
                .column("description", PendingItem::about)
                .column("due", PendingItem::due)
                .column("overdue", PendingItem::overdue);
        return "workflow/inbox";
    }
}
