package org.hito.creation.dossier.web;

import java.util.UUID;
import org.hito.command.NotACommand;
import org.hito.creation.dossier.DossierCorrections;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.CommandFormPage;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.ResponseEntity;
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

/** The page for correcting a section of a dossier: its form with the current answers, and a field for the reason. */
@Controller
@RequestMapping("/initiatives/{id}/dossier/{form}/correction")
class CorrectionPages {

    private final DossierCorrections dossierCorrections;
    private final CommandFormPage page;
    private final MessageSource messages;

    CorrectionPages(DossierCorrections dossierCorrections, CommandFormPage page, MessageSource messages) {
        this.dossierCorrections = dossierCorrections;
        this.page = page;
        this.messages = messages;
    }

    @GetMapping
    @TodayOnly
    String form(@PathVariable String id, @PathVariable String form, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        TaskForms.PreparedForm preparedForm = dossierCorrections.form(initiative, form);
        CommandFormPage.markAsEdit(preparedForm, model);
        return page.open(around(initiative, preparedForm), preparedForm, model);
    }

    @PostMapping
    @NotACommand(NotACommand.Reason.TASK)
    String correct(
            @PathVariable String id,
            @PathVariable String form,
            NativeWebRequest request,
            Model model,
            RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        TaskForms.PreparedForm preparedForm = dossierCorrections.form(initiative, form);
        CommandFormPage.markAsEdit(preparedForm, model);
        return page.submit(around(initiative, preparedForm), preparedForm, request, model, data -> {
            String gaps = dossierCorrections
                    .execute(initiative, form, data)
                    .map(it -> " " + text(it.messageKey()))
                    .orElse("");
            flash.addFlashAttribute("notice", text("creation.correction.done") + gaps);
            flash.addFlashAttribute("noticeTone", "good");
            // The overview shows the task that has opened.
            return "redirect:"
                    + (gaps.isEmpty()
                            ? dossier(initiative) + "#" + preparedForm.schema().id()
                            : "/initiatives/" + initiative);
        });
    }

    /** Re-renders the form's fields after an answer on which other fields depend. */
    @PostMapping("/fields")
    @NotACommand(NotACommand.Reason.FORM_SUPPORT)
    String fields(
            @PathVariable String id,
            @PathVariable String form,
            @RequestParam MultiValueMap<String, String> params,
            Model model) {
        UUID initiative = Ids.ofInitiative(id);
        TaskForms.PreparedForm preparedForm = dossierCorrections.form(initiative, form);
        return page.refreshFields(around(initiative, preparedForm), preparedForm, params, model);
    }

    /** Saves the page's automatic draft. */
    @PostMapping("/draft")
    @NotACommand(NotACommand.Reason.FORM_SUPPORT)
    ResponseEntity<Object> draft(
            @PathVariable String id, @PathVariable String form, @RequestParam MultiValueMap<String, String> params) {
        return page.autosave(dossierCorrections.form(Ids.ofInitiative(id), form), params);
    }

    private CommandFormLayout around(UUID initiative, TaskForms.PreparedForm preparedForm) {
        String path = dossier(initiative) + "/" + preparedForm.schema().id() + "/correction";
        return new CommandFormLayout(
                        "creation.correction.title",
                        "creation.correction.lead",
                        "creation.correction.do",
                        preparedForm.schema().title(),
                        path,
                        true,
                        new CommandFormLayout.Crumb(dossier(initiative), text("creation.dossier.title")),
                        initiative)
                .keepingDraftsAt(path + "/draft");
    }

    private String text(String key) {
        return messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }

    private static String dossier(UUID initiative) {
        return "/initiatives/" + initiative + "/dossier";
    }
}
