package org.hito.workflow.tasklist.web;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Team;
import org.hito.initiative.list.InitiativeChoice;
import org.hito.initiative.list.InitiativeChoices;
import org.hito.platform.CurrentUser;
import org.hito.platform.download.ListExport;
import org.hito.platform.list.Lists;
import org.hito.platform.list.PageFilter;
import org.hito.platform.list.PagedSource;
import org.hito.platform.list.RecordList;
import org.hito.workflow.task.pending.InAppNotifications;
import org.hito.workflow.task.pending.PendingActionCollector;
import org.hito.workflow.tasklist.OpenSteps;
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

/** Shows the current user's pending work. Notifications appear only with the unfiltered list. */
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
    private final Lists lists;

    TaskListPage(
            PendingWork work,
            SavedViews views,
            InAppNotifications inAppNotifications,
            PendingActionCollector pendingActionCollector,
            InitiativeChoices choices,
            Team team,
            CurrentUser currentUser,
            Lists lists) {
        this.work = work;
        this.views = views;
        this.inAppNotifications = inAppNotifications;
        this.pendingActionCollector = pendingActionCollector;
        this.choices = choices;
        this.team = team;
        this.currentUser = currentUser;
        this.lists = lists;
    }

    @GetMapping("/inbox")
    String inbox(
            @RequestParam(required = false) @Nullable String type,
            @RequestParam(required = false) @Nullable UUID initiative,
            @RequestParam(required = false) TaskListFilter.@Nullable DueWithin due,
            @RequestParam(required = false) @Nullable String scope,
            @RequestParam(required = false) @Nullable String called,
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
        list(filter, choice).addTo(model);
        model.addAttribute("notices", filtered ? List.of() : inAppNotifications.mine(NOTICES));
        model.addAttribute("awaited", filtered ? List.of() : pendingActionCollector.mine());
        return "workflow/inbox";
    }

    private RecordList<PendingItem> list(TaskListFilter filter, InitiativeChoice choice) {
        OpenSteps steps = filter.query().isEmpty() ? work.openSteps() : OpenSteps.NONE;
        RecordList<PendingItem> list = lists.of(
                "tasks", new PagedSource<PendingItem>((after, limit) -> work.page(filter, steps, after, limit)));
        list.text("title", PendingItem::title).link(PendingItem::url);
        list.text("pending-type", it -> ListExport.text("deadline.kind." + it.type()))
                .note(it -> it.claimed() ? ListExport.text("inbox.taken") : null);
        list.text("description", PendingItem::about).heading("pending.about").drawnBy("workflow/inbox :: about");
        list.date("due", PendingItem::due).lateIf(PendingItem::overdue).drawnBy("workflow/inbox :: due");
        list.flag("overdue", PendingItem::overdue).exportOnly();
        choice.addTo(list);
        return list.filter(PageFilter.select("type", "pending.type", options(work.types(), "deadline.kind.")))
                .filter(PageFilter.select("due", "pending.due", TaskListFilter.DueWithin.values(), "pending.due"))
                .filter(PageFilter.select(
                        "scope", "pending.scope", options(List.of("mine", "available"), "pending.scope.")))
                .groupedBy(it ->
                        steps.current().contains(it) ? "pending.group.steps" : "pending.group." + work.urgency(it))
                .empty("inbox", "inbox.empty.title", "inbox.empty.text");
    }

    private static List<PageFilter.Option> options(List<String> values, String keyPrefix) {
        return values.stream()
                .map(it -> new PageFilter.Option(it, ListExport.text(keyPrefix + it)))
                .toList();
    }
}
