package org.hito.admin.retention.web;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.admin.retention.ErasePerson;
import org.hito.admin.retention.PersonErasure;
import org.hito.admin.retention.RetentionOverview;
import org.hito.admin.retention.SetRetentionHold;
import org.hito.admin.retention.SoleAssigneeTasks;
import org.hito.admin.retention.StorageUsage;
import org.hito.admin.retention.StorageUsage.Usage;
import org.hito.command.Commands;
import org.hito.command.None;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.erasure.ErasureReason;
import org.hito.identity.erasure.MailRetention;
import org.hito.identity.erasure.RetentionPeriod;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.problem.ProblemException;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The pages for data retention and for erasing a person's data, for auditors and administrators. */
@Controller
class RetentionPages {

    private static final String PAGE = "redirect:/retention";

    private final RetentionOverview overview;
    private final PersonErasure erasure;
    private final People people;
    private final MailRetention mails;
    private final StorageUsage storageUsage;
    private final SoleAssigneeTasks soleAssigneeTasks;
    private final ErasePerson erase;
    private final Commands commands;

    RetentionPages(
            RetentionOverview overview,
            PersonErasure erasure,
            People people,
            MailRetention mails,
            StorageUsage storageUsage,
            SoleAssigneeTasks soleAssigneeTasks,
            ErasePerson erase,
            Commands commands) {
        this.soleAssigneeTasks = soleAssigneeTasks;
        this.overview = overview;
        this.erasure = erasure;
        this.people = people;
        this.mails = mails;
        this.storageUsage = storageUsage;
        this.erase = erase;
        this.commands = commands;
    }

    @GetMapping("/retention")
    String show(@RequestParam(defaultValue = "") String q, Model model) {
        model.addAttribute("due", overview.due());
        model.addAttribute("holds", overview.holds());
        model.addAttribute(
                "names",
                people.all(Stream.concat(
                                overview.holds().stream().flatMap(it -> Stream.of(it.setBy(), it.about())),
                                overview.erased().stream().flatMap(it -> Stream.of(it.by(), it.id())))
                        .filter(Objects::nonNull)
                        .toList()));
        model.addAttribute("erased", overview.erased());
        model.addAttribute("classes", RetentionPeriod.values());
        model.addAttribute("mailDays", mails.days());
        List<Usage> stored = storageUsage.all();
        model.addAttribute("stored", stored);
        model.addAttribute(
                "mostStored", stored.stream().mapToLong(Usage::bytes).max().orElseThrow());
        model.addAttribute("audits", people.current().has(Role.AUDITOR));
        boolean mayChange = commands.permits(SetRetentionHold.class, None.NONE);
        model.addAttribute("mayChange", mayChange);
        model.addAttribute("q", q);
        model.addAttribute("met", mayChange ? overview.search(q) : List.of());
        return "admin/retention";
    }

    /** Redirects to the retention page if the user reloads the response to one of these forms. */
    @GetMapping({"/retention/holds", "/retention/holds/{id}/lift"})
    String back() {
        return PAGE;
    }

    /**
     * @param whole whether to include the data found, which is slower the more data exist; the page requests this after it
     *     has loaded
     */
    @TodayOnly
    @GetMapping("/people/{id}/erasure")
    String person(@PathVariable String id, @RequestParam(defaultValue = "false") boolean whole, Model model) {
        UUID person = of(id);
        Optional<Long> erasureEntry = erasure.erasureEntry(person);
        if (erasureEntry.isPresent()) {
            return PAGE + "#erasure-" + erasureEntry.get();
        }
        PersonView view = erasure.person(person);
        Optional<ProblemException> hindrance =
                erase.permission(view).and(erase.precondition(view)).denial();
        model.addAttribute("name", view.displayName());
        model.addAttribute("about", person);
        model.addAttribute("back", "/people/" + person);
        model.addAttribute("send", "/people/" + person + "/erasure");
        model.addAttribute("look", "/people/" + person + "/erasure");
        model.addAttribute("left", soleAssigneeTasks.by(person));
        model.addAttribute("enters", view.enabled());
        model.addAttribute("roles", view.roles().stream().sorted().toList());
        model.addAttribute("outlook", whole ? erasure.preview(person) : null);
        model.addAttribute("grounds", ErasureReason.values());
        model.addAttribute(
                "hindrance", hindrance.map(ProblemException::getMessage).orElse(null));
        model.addAttribute("mayHold", commands.permits(SetRetentionHold.class, None.NONE));
        return "admin/erasure";
    }

    private static UUID of(String id) {
        return Ids.of(id, "problem.person-not-found");
    }
}
