package org.hito.assurance.finding.web;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.assurance.finding.Finding;
import org.hito.assurance.finding.Findings;
import org.hito.assurance.finding.HandOnFinding;
import org.hito.assurance.finding.TakeReview;
import org.hito.command.Commands;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.platform.PastMoment;
import org.hito.platform.web.ListExport;
import org.hito.workflow.task.MyTasks;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The list of findings, and each finding's page. */
@Controller
class FindingPages {

    private static final String PAGE = "/findings/";

    private final Findings findings;
    private final HandOnFinding handOn;
    private final People people;
    private final MyTasks tasks;
    private final Commands commands;

    FindingPages(Findings findings, HandOnFinding handOn, People people, MyTasks tasks, Commands commands) {
        this.handOn = handOn;
        this.findings = findings;
        this.people = people;
        this.tasks = tasks;
        this.commands = commands;
    }

    @GetMapping("/findings")
    String all(@RequestParam(required = false) @Nullable String after, Model model) {
        PageOf<Finding> found = findings.page(after, PageLimit.DEFAULT);
        model.addAttribute("page", found);
        model.addAttribute("names", names(found.items()));
        model.addAttribute("audits", people.current().has(Role.AUDITOR));
        ListExport.offer(model, "findings", next -> findings.page(next, PageLimit.MAX))
                .column("number", it -> it.number())
                .column("title", it -> it.title())
                .column("description", it -> it.words())
                .column("owner", it -> names(List.of(it)).get(it.owner()))
                .column("due", it -> it.due())
                .column("status", it -> ListExport.text("status.FINDING_" + it.status()));
        return "finding/findings";
    }

    @GetMapping("/findings/{id}")
    String one(@PathVariable String id, Model model) {
        Finding it = findings.get(FindingApi.of(id));
        model.addAttribute("it", it);
        model.addAttribute("names", names(List.of(it)));
        model.addAttribute("tasks", tasks.about(it.id().toString()));
        boolean audits = people.current().has(Role.AUDITOR);
        model.addAttribute("audits", audits);
        boolean today = PastMoment.read() == null;
        model.addAttribute("others", commands.permits(HandOnFinding.class, it) ? handOn.others(it) : List.of());
        model.addAttribute("until", handOn.due(it));
        model.addAttribute("reviews", commands.permits(TakeReview.class, it));
        model.addAttribute(
                "gone",
                today
                        && audits
                        && it.status() != Finding.Status.CLOSED
                        && people.find(it.owner()).filter(PersonView::enabled).isEmpty());
        return "finding/finding";
    }

    /** Whoever reloads the answer to one of these comes back to the finding. */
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
