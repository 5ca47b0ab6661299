package org.hito.dashboard.web;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import org.hito.dashboard.Delay;
import org.hito.dashboard.StartPage;
import org.hito.identity.Role;
import org.hito.identity.community.FirstSteps;
import org.hito.initiative.ClosedDossiers;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.InitiativeList;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Phase;
import org.hito.initiative.YearTold;
import org.hito.platform.web.Moments;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.MyTasks.TaskView;
import org.hito.workflow.task.Notices;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;

/** The start page: what waits for me, what is late, what is going on. */
@Controller
class HomePage {

    private static final Set<String> BALLOTS = Set.of("vote-on-milestone", "choose-among");
    private static final String DELAY = "initiative.delayed";

    private final StartPage start;
    private final InitiativeFrames frames;
    private final Delay delay;
    private final Moments moments;
    private final YearTold year;
    private final ClosedDossiers closed;
    private final FirstSteps steps;

    HomePage(
            StartPage start,
            InitiativeFrames frames,
            Delay delay,
            Moments moments,
            YearTold year,
            ClosedDossiers closed,
            FirstSteps steps) {
        this.start = start;
        this.frames = frames;
        this.delay = delay;
        this.moments = moments;
        this.year = year;
        this.closed = closed;
        this.steps = steps;
    }

    @GetMapping("/")
    String home(Model model) {
        StartPage.Desk desk = start.desk();
        model.addAttribute("desk", desk);
        model.addAttribute("directs", desk.person().has(Role.DIRECTOR));
        model.addAttribute("administers", desk.person().has(Role.ADMINISTRATOR));
        model.addAttribute("steps", desk.person().has(Role.ADMINISTRATOR) ? steps.standing() : List.of());
        model.addAttribute("mine", lines(desk.mine(), desk));
        model.addAttribute("before", lines(desk.before(), desk));
        model.addAttribute("tasks", tasks(desk));
        model.addAttribute(
                "notices",
                desk.notices().stream().filter(it -> !saidAbove(it, desk)).toList());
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

    /** A ballot stands among the open rounds, and the day of a milestone in the picture of its initiative until it is late. */
    private List<TaskView> tasks(StartPage.Desk desk) {
        return desk.tasks().items().stream()
                .filter(it -> desk.votes() == null || !BALLOTS.contains(it.definition()))
                .map(it -> dueWithMilestone(it, desk) ? it.undated() : it)
                .toList();
    }

    private boolean dueWithMilestone(TaskView task, StartPage.Desk desk) {
        Instant due = task.due();
        MyTasks.Named initiative = task.initiative();
        return due != null
                && initiative != null
                && task.project() == null
                && !moments.past(due)
                && desk.mine().stream()
                        .filter(it -> it.id().equals(initiative.id()))
                        .anyMatch(it -> planned(it, moments.date(due)));
    }

    private static boolean planned(InitiativeList.Row row, LocalDate day) {
        Phase running = row.phase();
        return running != null
                && row.milestones().get(running.ordinal()).planned().equals(day);
    }

    /** The delay of an initiative is seen in its picture; the notice stays in the inbox. */
    private static boolean saidAbove(Notices.Notice notice, StartPage.Desk desk) {
        return notice.event().equals(DELAY)
                && desk.mine().stream().anyMatch(it -> it.id().equals(notice.initiative()));
    }

    private List<InitiativesPage.Line> lines(List<InitiativeList.Row> rows, StartPage.Desk desk) {
        return rows.stream()
                .map(it -> new InitiativesPage.Line(
                        it,
                        frames.line(it),
                        delay.of(it),
                        it.phase() != null
                                && it.status().atWork()
                                && desk.directed().contains(it.id()),
                        year(it)))
                .toList();
    }

    /** An initiative that operates has no phase any more: its year says how it goes. */
    private @Nullable String year(InitiativeList.Row it) {
        return it.whole() && it.status() == InitiativeStatus.OPERATING && !closed.areClosed(it.id())
                ? year.now(it.id()).orElse(null)
                : null;
    }
}
