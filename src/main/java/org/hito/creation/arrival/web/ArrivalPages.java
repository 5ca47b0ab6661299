package org.hito.creation.arrival.web;

import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.round.RoundList;
import org.hito.creation.arrival.Arrival;
import org.hito.creation.arrival.ArrivalRegister;
import org.hito.creation.arrival.AskToConfirm;
import org.hito.creation.arrival.CorrectArrival;
import org.hito.creation.arrival.NotBroughtIn;
import org.hito.creation.arrival.RecordMinutes;
import org.hito.document.Documents;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.TeamRole;
import org.hito.platform.Ids;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.hito.workflow.task.TaskForms;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** What is on record of the life that an initiative had before it came here. */
@Controller
@RequestMapping("/initiatives/{id}/arrival")
class ArrivalPages {

    private static final String MINUTES = "minutes";
    private static final String CORRECTION = "correction";

    private final ArrivalRegister arrivals;
    private final AskToConfirm ask;
    private final RecordMinutes minutes;
    private final CorrectArrival correction;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final RoundList rounds;
    private final Documents documents;
    private final People people;
    private final StartFormPage page;

    ArrivalPages(
            ArrivalRegister arrivals,
            AskToConfirm ask,
            RecordMinutes minutes,
            CorrectArrival correction,
            InitiativeAccess access,
            InitiativeFrames frames,
            RoundList rounds,
            Documents documents,
            People people,
            StartFormPage page) {
        this.arrivals = arrivals;
        this.ask = ask;
        this.minutes = minutes;
        this.correction = correction;
        this.access = access;
        this.frames = frames;
        this.rounds = rounds;
        this.documents = documents;
        this.people = people;
        this.page = page;
    }

    @GetMapping
    String arrival(@PathVariable String id, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        Arrival arrival = arrivals.of(initiative.id()).orElseThrow(NotBroughtIn::new);
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("arrival", arrival);
        model.addAttribute(
                "by",
                people.find(arrival.broughtBy()).map(PersonView::displayName).orElse(""));
        model.addAttribute("launched", initiative.launchedOn());
        model.addAttribute(
                "files",
                documents.views(
                        initiative.id(),
                        arrival.passed().stream()
                                .flatMap(it -> it.files().stream())
                                .toList()));
        model.addAttribute(
                "round",
                // advisers read no rounds
                Stream.ofNullable(access.sight(initiative) == Sight.ADVISER ? null : arrival.item())
                        .flatMap(it -> rounds.last(it).stream())
                        .findFirst()
                        .orElse(null));
        model.addAttribute(
                "directs", access.permission(initiative, TeamRole.DIRECTOR).isGranted());
        model.addAttribute("corrects", correction.permission(initiative, arrival).isGranted());
        model.addAttribute(
                "late", arrival.confirmation() == Arrival.Confirmation.OPEN && ask.council(initiative) != null);
        model.addAttribute("asks", ask.permission(initiative, arrival).isGranted());
        return "creation/arrival";
    }

    @PostMapping("/ask")
    String ask(@PathVariable String id, RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        ask.again(initiative);
        flash.addFlashAttribute("notice", "creation.arrival.asked");
        return "redirect:" + path(initiative);
    }

    @GetMapping("/minutes")
    String minutes(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return page.blank(around(initiative, MINUTES), minutes.handed(initiative), model);
    }

    @PostMapping("/minutes")
    String minutes(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        return page.sent(around(initiative, MINUTES), minutes.handed(initiative), request, model, data -> {
            minutes.submitted(initiative, data);
            flash.addFlashAttribute("notice", "creation.arrival.minutes.done");
            return "redirect:" + path(initiative);
        });
    }

    @GetMapping("/correction")
    String correction(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        TaskForms.Handed form = correction.handed(initiative);
        correction.permission(initiative).require();
        return page.blank(around(initiative, CORRECTION), form, model);
    }

    @PostMapping("/correction")
    String correction(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        return page.sent(around(initiative, CORRECTION), correction.handed(initiative), request, model, data -> {
            Arrival now = correction.submitted(initiative, data);
            boolean asked = now.confirmation() == Arrival.Confirmation.ASKED;
            flash.addFlashAttribute("notice", "creation.arrival.correction." + (asked ? "asked" : "done"));
            return "redirect:" + path(initiative);
        });
    }

    /** The fields again, after an answer on which others depend. */
    @PostMapping("/correction/fields")
    String fields(@PathVariable String id, @RequestParam MultiValueMap<String, String> params, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return page.fields(around(initiative, CORRECTION), correction.handed(initiative), params, model);
    }

    private Around around(UUID id, String act) {
        Initiative initiative = access.visible(id);
        return new Around(
                "creation.arrival." + act,
                "creation.arrival." + act + ".lead",
                "creation.arrival." + act + ".do",
                initiative.name(),
                path(id) + "/" + act,
                act.equals(CORRECTION),
                new Around.Crumb(path(id), initiative.name()),
                id);
    }

    private static String path(UUID initiative) {
        return "/initiatives/" + initiative + "/arrival";
    }
}
