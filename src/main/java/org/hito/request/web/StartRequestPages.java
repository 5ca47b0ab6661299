package org.hito.request.web;

import java.util.Map;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.NotACommand;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.request.Request;
import org.hito.request.RequestTypes;
import org.hito.request.StartRequest;
import org.hito.workflow.engine.StartableProcess;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.CommandFormPage;
import org.hito.workflow.task.command.StartForms;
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

/** The page with the form that starts a request, which is a run of a chamber-defined process. */
@Controller
@RequestMapping(StartRequest.PAGE)
class StartRequestPages {

    private record Start(TaskForms.PreparedForm form, CommandFormLayout around) {}

    private final RequestTypes types;
    private final StartForms forms;
    private final CommandFormPage page;
    private final Commands commands;
    private final MessageSource messages;

    StartRequestPages(
            RequestTypes types, StartForms forms, CommandFormPage page, Commands commands, MessageSource messages) {
        this.types = types;
        this.forms = forms;
        this.page = page;
        this.commands = commands;
        this.messages = messages;
    }

    @GetMapping
    @TodayOnly
    String form(@PathVariable String id, @PathVariable String type, Model model) {
        Start start = start(id, type);
        return page.open(start.around, start.form, model);
    }

    @PostMapping
    String submit(
            @PathVariable String id,
            @PathVariable String type,
            NativeWebRequest sent,
            Model model,
            RedirectAttributes flash) {
        Start start = start(id, type);
        return page.submit(start.around, start.form, sent, model, data -> {
            Request request =
                    commands.run(StartRequest.class, Target.NONE, new StartRequest.NewRequest(type, id, data));
            return new Redirect(request.path(), Map.of())
                    .notice("requests.started")
                    .send(flash);
        });
    }

    @PostMapping("/fields")
    @NotACommand(NotACommand.Reason.FORM_SUPPORT)
    String fields(
            @PathVariable String id,
            @PathVariable String type,
            @RequestParam MultiValueMap<String, String> typed,
            Model model) {
        Start start = start(id, type);
        return page.refreshFields(start.around, start.form, typed, model);
    }

    @PostMapping("/draft")
    @NotACommand(NotACommand.Reason.FORM_SUPPORT)
    ResponseEntity<Object> draft(
            @PathVariable String id, @PathVariable String type, @RequestParam MultiValueMap<String, String> typed) {
        return page.autosave(start(id, type).form, typed);
    }

    private Start start(String id, String type) {
        UUID initiative = Ids.ofInitiative(id);
        StartableProcess process = types.require(type, initiative);
        String list = "/initiatives/" + initiative + "/requests";
        String path = list + "/new/" + process.key();
        CommandFormLayout.Crumb back = new CommandFormLayout.Crumb(
                list, messages.getMessage("requests.title", null, LocaleContextHolder.getLocale()));
        return new Start(
                forms.blank(process, initiative),
                new CommandFormLayout(
                                "requests.new",
                                null,
                                "requests.new.do",
                                types.name(process),
                                path,
                                true,
                                back,
                                initiative)
                        .keepingDraftsAt(path + "/draft"));
    }
}
