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
import org.hito.assurance.finding.WriteFinding;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.platform.PastMoment;
import org.hito.workflow.task.ActTold;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** What auditors found, and the form by which they write it down. */
@Controller
class FindingPages {

    private static final String PAGE = "/findings/";

    private final Findings findings;
    private final WriteFinding write;
    private final HandOnFinding handOn;
    private final TakeReview review;
    private final People people;
    private final MyTasks tasks;
    private final StartFormPage page;
    private final ActTold told;
    private final MessageSource messages;

    FindingPages(
            Findings findings,
            WriteFinding write,
            HandOnFinding handOn,
            TakeReview review,
            People people,
            MyTasks tasks,
            StartFormPage page,
            ActTold told,
            MessageSource messages) {
        this.messages = messages;
        this.handOn = handOn;
        this.review = review;
        this.told = told;
        this.findings = findings;
        this.write = write;
        this.people = people;
        this.tasks = tasks;
        this.page = page;
    }

    @GetMapping("/findings")
    String all(@RequestParam(required = false) @Nullable String after, Model model) {
        PageOf<Finding> found = findings.page(after, PageLimit.DEFAULT);
        model.addAttribute("page", found);
        model.addAttribute("names", names(found.items()));
        model.addAttribute("audits", people.current().has(Role.AUDITOR));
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
        model.addAttribute("others", today && handOn.permission(it).isGranted() ? handOn.others(it) : List.of());
        model.addAttribute("until", handOn.due(it));
        model.addAttribute("reviews", today && review.permission(it).isGranted());
        model.addAttribute(
                "gone",
                today
                        && audits
                        && it.status() != Finding.Status.CLOSED
                        && people.find(it.owner()).filter(PersonView::enabled).isEmpty());
        return "finding/finding";
    }

    @PostMapping("/findings/{id}/owner")
    String handOn(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String owner,
            @RequestParam(required = false) @Nullable String due,
            RedirectAttributes flash) {
        UUID finding = FindingApi.of(id);
        return told.on(PAGE + finding, flash, "finding.handed-on", () -> handOn.execute(finding, owner, due));
    }

    @PostMapping("/findings/{id}/review")
    String review(@PathVariable String id, RedirectAttributes flash) {
        UUID finding = FindingApi.of(id);
        return told.on(PAGE + finding, flash, "finding.review-taken", () -> review.execute(finding));
    }

    /** Whoever reloads the answer to one of these comes back to the finding. */
    @GetMapping({"/findings/{id}/owner", "/findings/{id}/review"})
    String back(@PathVariable String id) {
        return "redirect:" + PAGE + FindingApi.of(id);
    }

    /** @param entry of the trail that it is about */
    @GetMapping("/findings/new")
    String blank(@RequestParam(required = false) @Nullable String entry, Model model) {
        model.addAttribute("entryField", "entry");
        return page.blank(writing(), write.handed(entry), model);
    }

    @PostMapping("/findings/new")
    String write(NativeWebRequest request, Model model, RedirectAttributes flash) {
        model.addAttribute("entryField", "entry");
        return page.sent(writing(), write.handed(null), request, model, data -> {
            flash.addFlashAttribute("notice", "finding.written");
            return "redirect:" + PAGE + write.submitted(data).id();
        });
    }

    private Around writing() {
        String back = messages.getMessage("finding.title", null, LocaleContextHolder.getLocale());
        return new Around(
                "finding.write",
                "finding.write.lead",
                "finding.write.do",
                null,
                "/findings/new",
                false,
                new Around.Crumb("/findings", back),
                null);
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
