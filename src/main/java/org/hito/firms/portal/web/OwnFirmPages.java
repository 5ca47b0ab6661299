package org.hito.firms.portal.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.hito.command.Commands;
import org.hito.command.FormDataRequest;
import org.hito.command.Target;
import org.hito.firms.directory.FirmAccountDirectory;
import org.hito.firms.portal.AnswerOwnQuestion;
import org.hito.firms.portal.OwnFirm;
import org.hito.firms.portal.OwnFirmHelp;
import org.hito.firms.portal.StateOwnNeed;
import org.hito.firms.question.FirmAnswerLinks.OpenedQuestion;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmQuestionKind;
import org.hito.firms.question.FirmQuestionType.ContextLine;
import org.hito.form.FieldError;
import org.hito.form.FormInvalid;
import org.hito.form.HtmlFormDecoder;
import org.hito.identity.OpenToFirms;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.organisation.overview.FirmProfile;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.TimelineKind;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.form.TaskBrowserForm;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;
import tools.jackson.databind.node.ObjectNode;

/** The pages of a firm's account: the firm's own profile, and the forms to state a need and to answer a question. */
@Controller
@RequestMapping("/firm")
@OpenToFirms
class OwnFirmPages {

    private static final String HOME = "redirect:/firm";
    private static final String FORM = "firms/own-form";

    private final OwnFirm firm;
    private final Initiatives initiatives;
    private final TaskBrowserForm browser;
    private final FormCommands commands;
    private final Commands runner;
    private final FirmAccountDirectory directory;
    private final OwnFirmHelp help;

    OwnFirmPages(
            OwnFirm firm,
            Initiatives initiatives,
            TaskBrowserForm browser,
            FormCommands commands,
            Commands runner,
            FirmAccountDirectory directory,
            OwnFirmHelp help) {
        this.firm = firm;
        this.initiatives = initiatives;
        this.browser = browser;
        this.commands = commands;
        this.runner = runner;
        this.directory = directory;
        this.help = help;
    }

    /** An open question with the name of the initiative that sent it. */
    record OpenQuestion(FirmQuestion question, String initiative, List<ContextLine> told) {}

    @GetMapping
    String page(
            @RequestParam(required = false) @Nullable TimelineKind kind,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        Organisation organisation = firm.get();
        model.addAttribute("organisation", organisation);
        model.addAttribute("directories", directory.initiativesOf(organisation.id()));
        FirmProfile profile = firm.profile();
        model.addAttribute("profile", profile);
        model.addAttribute("timeline", profile.page(kind, after));
        List<Initiative> joined = firm.initiatives();
        model.addAttribute("initiatives", joined);
        model.addAttribute("firmHelp", help.of(joined));
        model.addAttribute("consents", firm.consents());
        model.addAttribute("encounters", firm.firmEvents());
        model.addAttribute(
                "asked",
                firm.questions().stream()
                        // invitations are listed with their events
                        .filter(it -> it.question().about() != FirmQuestionKind.INVITATION)
                        .map(it -> new OpenQuestion(
                                it.question(),
                                initiatives.get(it.question().initiative()).name(),
                                it.told()))
                        .toList());
        return "firms/own";
    }

    @TodayOnly
    @GetMapping("/initiatives/{id}/needs")
    String need(@PathVariable String id, Model model) {
        Initiative initiative = firm.initiative(Ids.ofInitiative(id));
        PreparedForm preparedForm = firm.needForm();
        return showNeedForm(initiative, preparedForm, preparedForm.data(), List.of(), model);
    }

    @PostMapping("/initiatives/{id}/needs")
    String need(
            @PathVariable String id,
            @RequestParam MultiValueMap<String, String> params,
            HttpServletResponse response,
            Model model,
            RedirectAttributes flash) {
        Initiative initiative = firm.initiative(Ids.ofInitiative(id));
        PreparedForm preparedForm = firm.needForm();
        MultiValueMap<String, String> typed = browser.typed(params);
        try {
            return submit(
                    preparedForm,
                    typed,
                    data -> commands.submit(StateOwnNeed.class, initiative.id(), data),
                    "business.own.need.said",
                    flash);
        } catch (FormInvalid invalid) {
            response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
            return showNeedForm(initiative, preparedForm, typedData(preparedForm, typed), invalid.fieldErrors(), model);
        }
    }

    private String showNeedForm(
            Initiative initiative, PreparedForm preparedForm, ObjectNode data, List<FieldError> errors, Model model) {
        model.addAttribute("about", "NEEDS");
        model.addAttribute("told", List.of());
        model.addAttribute("path", "/firm/initiatives/" + initiative.id() + "/needs");
        return form(initiative.name(), preparedForm, data, errors, model);
    }

    @TodayOnly
    @GetMapping("/questions/{id}")
    String question(@PathVariable String id, Model model) {
        OpenedQuestion openedQuestion = firm.question(of(id));
        if (openedQuestion.answered() || openedQuestion.over()) {
            return HOME;
        }
        PreparedForm preparedForm = firm.form(openedQuestion);
        return showQuestionForm(openedQuestion, preparedForm, preparedForm.data(), List.of(), model);
    }

    @PostMapping("/questions/{id}")
    String answer(
            @PathVariable String id,
            @RequestParam MultiValueMap<String, String> params,
            HttpServletResponse response,
            Model model,
            RedirectAttributes flash) {
        OpenedQuestion openedQuestion = firm.question(of(id));
        PreparedForm preparedForm = firm.form(openedQuestion);
        MultiValueMap<String, String> typed = browser.typed(params);
        try {
            return submit(
                    preparedForm,
                    typed,
                    data -> runner.run(AnswerOwnQuestion.class, Target.of(of(id)), new FormDataRequest(data, null)),
                    "business.own.answered",
                    flash);
        } catch (FormInvalid invalid) {
            response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
            return showQuestionForm(
                    openedQuestion, preparedForm, typedData(preparedForm, typed), invalid.fieldErrors(), model);
        }
    }

    private String showQuestionForm(
            OpenedQuestion openedQuestion,
            PreparedForm preparedForm,
            ObjectNode data,
            List<FieldError> errors,
            Model model) {
        FirmQuestion question = openedQuestion.question();
        model.addAttribute("about", question.about().name());
        model.addAttribute("told", openedQuestion.told());
        model.addAttribute("path", "/firm/questions/" + question.id());
        return form(initiatives.get(question.initiative()).name(), preparedForm, data, errors, model);
    }

    private String submit(
            PreparedForm preparedForm,
            MultiValueMap<String, String> typed,
            Consumer<ObjectNode> act,
            String flashMessage,
            RedirectAttributes flash) {
        act.accept(browser.decode(preparedForm.schema(), typed, preparedForm.initial()));
        flash.addFlashAttribute("notice", flashMessage);
        return HOME;
    }

    /** Returns the typed values, to show the form again. */
    private static ObjectNode typedData(PreparedForm preparedForm, MultiValueMap<String, String> typed) {
        return HtmlFormDecoder.edit(preparedForm.schema(), typed, preparedForm.initial());
    }

    private String form(
            String initiative, PreparedForm preparedForm, ObjectNode data, List<FieldError> errors, Model model) {
        model.addAttribute("organisation", firm.get());
        model.addAttribute("initiative", initiative);
        model.addAttribute("form", browser.view(preparedForm, data, errors, null, LocaleContextHolder.getLocale()));
        return FORM;
    }

    static UUID of(String question) {
        return Ids.of(question, "problem.question-not-found");
    }
}
