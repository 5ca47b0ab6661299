package org.hito.firms.deal.web;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.firms.deal.AgreeContact;
import org.hito.firms.deal.CorrectContact;
import org.hito.firms.deal.CorrectDeal;
import org.hito.firms.deal.RecordDeal;
import org.hito.firms.encounter.CallOffEncounter;
import org.hito.firms.encounter.ChangeEncounter;
import org.hito.firms.encounter.ConveneEncounter;
import org.hito.firms.encounter.Encounter;
import org.hito.firms.encounter.EncounterAct;
import org.hito.firms.encounter.InviteFirms;
import org.hito.firms.encounter.NoteGuest;
import org.hito.firms.encounter.PlanMeetings;
import org.hito.initiative.InitiativeFrame;
import org.hito.initiative.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.web.Paths;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.hito.workflow.task.StartFormPage.Around.Crumb;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The forms by which an encounter is convened, changed and planned, and what came of it is recorded and put right. */
@Controller
class EncounterForms {
    private static final String NOTICE = "notice";
    private static final String MEETINGS = "/encounters/{id}/meetings";
    private static final String CONTACTS = "/encounters/{id}/contacts";
    private static final String DEALS = "/encounters/{id}/deals";
    private static final String CHANGES = "/encounters/{id}/changes";
    private static final String CALL_OFF = "/encounters/{id}/call-off";
    private static final String ANSWERS = "/encounters/{id}/answers";
    private static final String INVITATIONS = "/encounters/{id}/invitations";
    private static final String CONTACT = "/agreed-contacts/{id}/correction";
    private static final String DEAL = "/deals/{id}/correction";

    /**
     * @param words beginning of its texts: title, {@code .do} on the button, {@code .done} afterwards
     * @param branching whether answers decide on which fields there are
     */
    private record Act(String words, boolean branching, EncounterAct<?> form) {}

    private final ConveneEncounter convene;
    private final InitiativeFrames frames;
    private final StartFormPage page;
    private final Map<String, Act> acts;

    EncounterForms(
            ConveneEncounter convene,
            ChangeEncounter change,
            CallOffEncounter callOff,
            InviteFirms invite,
            NoteGuest noteGuest,
            PlanMeetings plan,
            AgreeContact agree,
            CorrectContact correctContact,
            RecordDeal record,
            CorrectDeal correctDeal,
            InitiativeFrames frames,
            StartFormPage page) {
        this.convene = convene;
        this.frames = frames;
        this.page = page;
        this.acts = Map.of(
                MEETINGS, new Act("encounter.plan", false, plan),
                CONTACTS, new Act("encounter.agree", false, agree),
                DEALS, new Act("encounter.sell", false, record),
                CHANGES, new Act("encounter.change", false, change),
                CALL_OFF, new Act("encounter.call-off", false, callOff),
                INVITATIONS, new Act("encounter.invite", false, invite),
                ANSWERS, new Act("encounter.note-guest", true, noteGuest),
                CONTACT, new Act("encounter.correct-contact", true, correctContact),
                DEAL, new Act("encounter.correct-deal", true, correctDeal));
    }

    @GetMapping("/initiatives/{id}/encounters/new")
    String blank(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return page.blank(convening(initiative), convene.handed(initiative), model);
    }

    @PostMapping("/initiatives/{id}/encounters/new")
    String convene(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        return page.sent(convening(initiative), convene.handed(initiative), request, model, data -> {
            flash.addFlashAttribute(NOTICE, "encounter.convened");
            return "redirect:/encounters/" + convene.submitted(initiative, data).id();
        });
    }

    /** The fields again, after an answer on which others depend. */
    @PostMapping("/initiatives/{id}/encounters/new/fields")
    String fields(@PathVariable String id, @RequestParam MultiValueMap<String, String> params, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return page.fields(convening(initiative), convene.handed(initiative), params, model);
    }

    @GetMapping({MEETINGS, CONTACTS, DEALS, CHANGES, CALL_OFF, INVITATIONS, ANSWERS, CONTACT, DEAL})
    String open(@PathVariable String id, HttpServletRequest request, Model model) {
        Act act = act(request);
        UUID about = EncounterApi.of(id);
        return page.blank(around(act, about, request), act.form().handed(about), model);
    }

    @PostMapping({MEETINGS, CONTACTS, DEALS, CHANGES, CALL_OFF, INVITATIONS, ANSWERS, CONTACT, DEAL})
    String take(
            @PathVariable String id,
            HttpServletRequest request,
            NativeWebRequest sent,
            Model model,
            RedirectAttributes flash) {
        Act act = act(request);
        UUID about = EncounterApi.of(id);
        Around around = around(act, about, request);
        return page.sent(around, act.form().handed(about), sent, model, data -> {
            act.form().submitted(about, data);
            flash.addFlashAttribute(NOTICE, act.words() + ".done");
            return "redirect:" + around.back().path();
        });
    }

    /** The fields again, after an answer on which others depend. */
    @PostMapping({CONTACT + "/fields", DEAL + "/fields", ANSWERS + "/fields"})
    String correctionFields(
            @PathVariable String id,
            @RequestParam MultiValueMap<String, String> params,
            HttpServletRequest request,
            Model model) {
        Act act = act(request);
        UUID about = EncounterApi.of(id);
        return page.fields(around(act, about, request), act.form().handed(about), params, model);
    }

    private Act act(HttpServletRequest request) {
        String pattern = String.valueOf(request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE));
        return Objects.requireNonNull(acts.get(pattern.replaceFirst("/fields$", "")));
    }

    private Around convening(UUID id) {
        InitiativeFrame initiative = frames.of(id);
        String back = initiative.path() + "/encounters";
        return new Around(
                "encounter.convene",
                null,
                "encounter.convene.do",
                initiative.name(),
                back + "/new",
                true,
                new Crumb(back, initiative.name()),
                null);
    }

    private static Around around(Act act, UUID about, HttpServletRequest request) {
        Encounter it = act.form().encounter(about);
        return new Around(
                act.words(),
                null,
                act.words() + ".do",
                it.name(),
                Paths.asked(request).replaceFirst("/fields$", ""),
                act.branching(),
                new Crumb("/encounters/" + it.id(), it.name()),
                null);
    }
}
