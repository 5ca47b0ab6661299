package org.hito.organisation.enrolment.web;

import java.util.UUID;
import org.hito.form.FormInvalid;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeFrame;
import org.hito.initiative.InitiativeFrames;
import org.hito.organisation.enrolment.DropEnrolment;
import org.hito.organisation.enrolment.Enrolments;
import org.hito.organisation.enrolment.KeepFirm;
import org.hito.organisation.enrolment.process.RequestEnrolmentStart;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Ids;
import org.hito.workflow.task.Act;
import org.hito.workflow.task.FormSubmission;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.hito.workflow.task.TaskForms.Handed;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;
import tools.jackson.databind.json.JsonMapper;

/** Firms that were proposed for an initiative, and the form that proposes one. */
@Controller
class EnrolmentPages {

    private final Enrolments enrolments;
    private final RequestEnrolmentStart start;
    private final DropEnrolment drop;
    private final KeepFirm keep;
    private final EnrolmentViews views;
    private final Organisations organisations;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final FormSubmission submission;
    private final StartFormPage page;
    private final JsonMapper json;

    EnrolmentPages(
            Enrolments enrolments,
            RequestEnrolmentStart start,
            DropEnrolment drop,
            KeepFirm keep,
            EnrolmentViews views,
            Organisations organisations,
            InitiativeAccess access,
            InitiativeFrames frames,
            FormSubmission submission,
            StartFormPage page,
            JsonMapper json) {
        this.enrolments = enrolments;
        this.start = start;
        this.drop = drop;
        this.keep = keep;
        this.views = views;
        this.organisations = organisations;
        this.access = access;
        this.frames = frames;
        this.submission = submission;
        this.page = page;
        this.json = json;
    }

    @GetMapping("/initiatives/{id}/enrolments")
    String list(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        model.addAttribute(
                "enrolments", enrolments.of(initiative).stream().map(views::of).toList());
        InitiativeFrame shown = frames.of(access.visible(initiative));
        model.addAttribute("shown", shown);
        model.addAttribute("proposes", shown.endedOn() == null && enrolments.proposes(initiative));
        return "actor/enrolments";
    }

    /** @param actor a firm of the register that somebody chose on its page */
    @GetMapping("/initiatives/{id}/enrolments/new")
    String blank(@PathVariable String id, @RequestParam(required = false) @Nullable String actor, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return page.blank(around(initiative, actor), handed(initiative, actor), model);
    }

    @PostMapping("/initiatives/{id}/enrolments/new")
    String request(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String actor,
            NativeWebRequest request,
            Model model,
            RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        return page.sent(around(initiative, actor), handed(initiative, actor), request, model, data -> {
            UUID made = start.submitted(initiative, data);
            boolean open = enrolments.visible(made).open();
            flash.addFlashAttribute("notice", open ? "actor.enrolment.requested" : "actor.enrolment.not-eligible");
            flash.addFlashAttribute("noticeTone", open ? "good" : "warm");
            return "redirect:/initiatives/" + initiative + "/enrolments";
        });
    }

    /** Nobody is proposed by itself: the form is blank, or about the firm that was chosen. */
    private Handed handed(UUID initiative, @Nullable String actor) {
        Handed handed = start.handed(initiative);
        if (actor == null) {
            return handed.knowing(json.createObjectNode());
        }
        Organisation firm = organisations.get(Ids.of(actor, "problem.actor-not-found"));
        return handed.about(firm.id(), start.about(firm));
    }

    @PostMapping("/enrolments/{id}/drop")
    String drop(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String grounds,
            RedirectAttributes flash) {
        var seen = enrolments.visible(Ids.of(id, "problem.enrolment-not-found"));
        try {
            Act act = submission.act("drop-enrolment", null);
            String told = act.grounds(grounds);
            act.refuseIfInvalid();
            drop.execute(seen.id(), told);
            flash.addFlashAttribute("notice", seen.open() ? "actor.enrolment.dropped" : "actor.enrolment.left");
        } catch (FormInvalid invalid) {
            flash.addFlashAttribute("noticeTone", "bad");
            flash.addFlashAttribute("notice", invalid.errors().get(0).message());
        }
        return "redirect:/initiatives/" + seen.initiative() + "/enrolments";
    }

    @PostMapping("/enrolments/{id}/keep")
    String keep(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String grounds,
            RedirectAttributes flash) {
        var seen = enrolments.visible(Ids.of(id, "problem.enrolment-not-found"));
        Act act = submission.act("keep-firm", null);
        String told = act.grounds(grounds);
        act.refuseIfInvalid();
        keep.execute(seen.id(), told);
        flash.addFlashAttribute("notice", "actor.enrolment.kept");
        return "redirect:/initiatives/" + seen.initiative() + "/enrolments";
    }

    private Around around(UUID id, @Nullable String actor) {
        String name = access.visible(id).name();
        String path = "/initiatives/" + id + "/enrolments";
        return new Around(
                "actor.enrolment.new",
                null,
                "actor.enrolment.new.do",
                name,
                path + "/new" + (actor == null ? "" : "?actor=" + actor),
                false,
                new Around.Crumb(path, name),
                id);
    }
}
