package org.hito.dashboard.web;

import java.util.List;
import java.util.UUID;
import org.hito.council.agenda.ConvenableBodies;
import org.hito.dashboard.Achievements;
import org.hito.dashboard.StartPage;
import org.hito.history.web.AuditPages;
import org.hito.history.web.AuditorHome;
import org.hito.history.web.HistoryLine;
import org.hito.identity.Role;
import org.hito.identity.community.SetupChecklist;
import org.hito.identity.password.ForgottenPassword;
import org.hito.initiative.list.InitiativeList;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;

/** The home page: a summary of the initiatives, then pending work and what needs attention. An auditor's own work comes first. */
@Controller
class HomePage {

    private static final String DELAY = "initiative.delayed";

    private final StartPage start;
    private final InitiativeRows rows;
    private final SetupChecklist setupChecklist;
    private final ForgottenPassword forgottenPassword;
    private final Achievements achievements;
    private final RecentResults results;
    private final AuditorHome auditorHome;
    private final InstallationSection installation;
    private final ConvenableBodies convenableBodies;

    HomePage(
            StartPage start,
            InitiativeRows rows,
            SetupChecklist setupChecklist,
            ForgottenPassword forgottenPassword,
            Achievements achievements,
            RecentResults results,
            AuditorHome auditorHome,
            InstallationSection installation,
            ConvenableBodies convenableBodies) {
        this.start = start;
        this.rows = rows;
        this.setupChecklist = setupChecklist;
        this.forgottenPassword = forgottenPassword;
        this.achievements = achievements;
        this.results = results;
        this.auditorHome = auditorHome;
        this.installation = installation;
        this.convenableBodies = convenableBodies;
    }

    @GetMapping("/")
    String home(Model model) {
        StartPage.Content content = start.content();
        model.addAttribute("desk", content);
        model.addAttribute("directs", content.person().has(Role.DIRECTOR));
        model.addAttribute("administers", content.person().has(Role.ADMINISTRATOR));
        model.addAttribute("steps", content.person().has(Role.ADMINISTRATOR) ? setupChecklist.statuses() : List.of());
        model.addAttribute("convenable", convenableBodies.bodies());
        model.addAttribute("installation", content.admin() == null ? null : installation.load());
        HomeSummary summary = summary(content.initiatives());
        model.addAttribute("summary", summary);
        // An auditor does not act on alerts.
        boolean audits = content.audit() != null;
        model.addAttribute("attention", audits ? List.of() : summary.attention());
        model.addAttribute("withoutAlerts", audits ? List.of() : summary.withoutAlerts());
        model.addAttribute("whomToAsk", isUnassigned(content) ? forgottenPassword.administratorNames() : null);
        model.addAttribute(
                "notices",
                content.notices().stream()
                        .filter(it -> !isShownInSummary(it, summary.lines()))
                        .toList());
        if (content.audit() != null) {
            auditorHome.addTo(model);
            model.addAttribute(
                    "entries",
                    content.audit().entries().stream()
                            .map(it -> HistoryLine.of(
                                    it,
                                    AuditPages.path(
                                            it.entry().stream(), it.entry().seq())))
                            .toList());
        }
        return "dashboard/home";
    }

    /** Whether the user has no initiative, council or group yet, and no role with a start page of its own. */
    private static boolean isUnassigned(StartPage.Content content) {
        return content.admin() == null
                && !content.person().has(Role.DIRECTOR)
                && content.initiatives().isEmpty()
                && content.votes() == null
                && content.groups().items().isEmpty()
                && content.pending().isEmpty();
    }

    /** The totals leave out trials, as the report does. */
    private HomeSummary summary(List<InitiativeList.Row> initiatives) {
        List<UUID> reported = initiatives.stream()
                .filter(it -> it.exclusion() == null)
                .map(InitiativeList.Row::id)
                .toList();
        return new HomeSummary(rows.of(initiatives), achievements.lastTwelveMonths(reported), results.of(initiatives));
    }

    /** The delay of an initiative is shown with its status; the notification stays in the task list. */
    private static boolean isShownInSummary(
            InAppNotifications.InAppNotification inAppNotification, List<InitiativeRows.Line> shown) {
        return inAppNotification.event().equals(DELAY)
                && shown.stream().anyMatch(it -> it.row().id().equals(inAppNotification.initiative()));
    }
}
