package org.hito.assurance.finding.web;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.assurance.finding.Finding;
import org.hito.assurance.finding.Findings;
import org.hito.assurance.finding.ReassignFinding;
import org.hito.assurance.finding.TakeOverFindingReview;
import org.hito.command.Commands;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.platform.AsOfTime;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.hito.workflow.task.MyTasks;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The list of findings, and each finding's page. */
@Controller
class FindingPages {

    private static final String PAGE = "/findings/";

    private final Findings findings;
    private final ReassignFinding reassignFinding;
    private final People people;
    private final MyTasks tasks;
    private final Commands commands;
    private final Lists lists;

    FindingPages(
            Findings findings,
            ReassignFinding reassignFinding,
            People people,
            MyTasks tasks,
            Commands commands,
            Lists lists) {
        this.reassignFinding = reassignFinding;
        this.findings = findings;
        this.people = people;
        this.tasks = tasks;
        this.commands = commands;
        this.lists = lists;
    }

    @GetMapping("/findings")
    String all(Model model) {
        model.addAttribute("audits", people.current().has(Role.AUDITOR));
        RecordList<FindingRow> list = lists.of("findings", findings.source().with(this::rows));
        list.number("number", it -> it.finding().number()).sql("number");
        list.text("title", it -> it.finding().title())
                .title()
                .sql("title")
                .searched()
                .link(it -> PAGE + it.finding().id());
        list.text("description", it -> it.finding().words())
                .sql("words")
                .searched()
                .exportOnly();
        list.text("owner", it -> it.names().get(it.finding().owner()))
                .sql("owner_name")
                .searched();
        list.date("due", it -> it.finding().due()).sql("due");
        list.status("status", FindingStatus.class, FindingRow::status)
                .sql("'FINDING_' || status")
                .filter()
                .drawnBy("assurance/findings :: status");
        list.empty("checkbox", "finding.none", "finding.none.text").addTo(model);
        return "assurance/findings";
    }

    /** The names of the status badges. */
    enum FindingStatus {
        FINDING_OPEN,
        FINDING_ANSWERED,
        FINDING_CLOSED
    }

    record FindingRow(Finding finding, Map<UUID, String> names) {

        public FindingStatus status() {
            return FindingStatus.valueOf("FINDING_" + finding.status());
        }
    }

    private List<FindingRow> rows(List<Finding> found) {
        Map<UUID, String> names = names(found);
        return found.stream().map(it -> new FindingRow(it, names)).toList();
    }

    @GetMapping("/findings/{id}")
    String one(@PathVariable String id, Model model) {
        Finding it = findings.get(FindingApi.of(id));
        model.addAttribute("it", it);
        model.addAttribute("names", names(List.of(it)));
        model.addAttribute("tasks", tasks.about(it.id().toString()));
        boolean audits = people.current().has(Role.AUDITOR);
        model.addAttribute("audits", audits);
        boolean today = AsOfTime.read() == null;
        model.addAttribute(
                "others", commands.permits(ReassignFinding.class, it) ? reassignFinding.others(it) : List.of());
        model.addAttribute("until", reassignFinding.due(it));
        model.addAttribute("reviews", commands.permits(TakeOverFindingReview.class, it));
        model.addAttribute(
                "gone",
                today
                        && audits
                        && it.status() != Finding.Status.CLOSED
                        && people.find(it.owner()).filter(PersonView::enabled).isEmpty());
        return "assurance/finding";
    }

    /** Redirects to the finding if the user reloads the response to one of these forms. */
    @GetMapping({"/findings/{id}/owner", "/findings/{id}/review"})
    String back(@PathVariable String id) {
        return "redirect:" + PAGE + FindingApi.of(id);
    }

    private Map<UUID, String> names(List<Finding> found) {
        Set<UUID> named = new HashSet<>();
        found.forEach(it -> {
            named.add(it.owner());
            named.add(it.writer());
            it.steps().forEach(step -> named.add(step.person()));
        });
        return people.all(named).values().stream().collect(Collectors.toMap(PersonView::id, PersonView::displayName));
    }
}
