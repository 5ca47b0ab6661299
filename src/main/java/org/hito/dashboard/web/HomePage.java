package org.hito.dashboard.web;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.hito.dashboard.StartPage;
import org.hito.identity.ForgottenPassword;
import org.hito.identity.Role;
import org.hito.identity.community.FirstSteps;
import org.hito.initiative.InitiativeList;
import org.hito.workflow.task.MyTasks.TaskView;
import org.hito.workflow.task.Notices;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;

/** The start page: what waits for me, what is late, what is going on. */
@Controller
class HomePage {

    private static final Set<String> BALLOTS = Set.of("vote-on-milestone", "choose-among");
    private static final String DELAY = "initiative.delayed";

    private final StartPage start;
    private final InitiativeRows rows;
    private final FirstSteps steps;
    private final ForgottenPassword help;

    HomePage(StartPage start, InitiativeRows rows, FirstSteps steps, ForgottenPassword help) {
        this.start = start;
        this.rows = rows;
        this.steps = steps;
        this.help = help;
    }

    @GetMapping("/")
    String home(Model model) {
        StartPage.Desk desk = start.desk();
        model.addAttribute("desk", desk);
        model.addAttribute("directs", desk.person().has(Role.DIRECTOR));
        model.addAttribute("administers", desk.person().has(Role.ADMINISTRATOR));
        model.addAttribute("steps", desk.person().has(Role.ADMINISTRATOR) ? steps.standing() : List.of());
        List<InitiativeList.Row> candidates = desk.mine().isEmpty() ? desk.before() : desk.mine();
        List<InitiativeRows.Line> shown = rows.worstFirst(candidates);
        model.addAttribute("moreInitiatives", candidates.size() > shown.size());
        Map<Boolean, List<InitiativeRows.Line>> byAttention = shown.stream()
                .collect(Collectors.partitioningBy(line -> line.level().needsAttention()));
        model.addAttribute("attention", byAttention.get(true));
        model.addAttribute("withoutAlerts", byAttention.get(false));
        model.addAttribute("whomToAsk", isUnassigned(desk) ? help.whomToAsk() : null);
        model.addAttribute("tasks", tasks(desk));
        model.addAttribute(
                "notices",
                desk.notices().stream().filter(it -> !saidAbove(it, shown)).toList());
        if (desk.audit() != null) {
            model.addAttribute(
                    "entries",
                    desk.audit().entries().stream()
                            .map(it -> HistoryLine.of(
                                    it,
                                    AuditPages.path(
                                            it.entry().stream(), it.entry().seq())))
                            .toList());
        }
        return "portfolio/home";
    }

    /** Whether the user has no initiative, council or group yet, and no role with a start page of its own. */
    private static boolean isUnassigned(StartPage.Desk desk) {
        return desk.admin() == null
                && !desk.person().has(Role.DIRECTOR)
                && desk.mine().isEmpty()
                && desk.before().isEmpty()
                && desk.votes() == null
                && desk.groups().items().isEmpty()
                && desk.tasks().items().isEmpty();
    }

    /** Ballots are left out, because they are listed with the open votes. */
    private List<TaskView> tasks(StartPage.Desk desk) {
        return desk.tasks().items().stream()
                .filter(it -> desk.votes() == null || !BALLOTS.contains(it.definition()))
                .toList();
    }

    /** The delay of an initiative is shown with its status; the notice stays in the inbox. */
    private static boolean saidAbove(Notices.Notice notice, List<InitiativeRows.Line> shown) {
        return notice.event().equals(DELAY)
                && shown.stream().anyMatch(it -> it.row().id().equals(notice.initiative()));
    }
}
