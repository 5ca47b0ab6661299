package org.hito.council.session.web;

import java.util.List;
import java.util.UUID;
import org.hito.command.NotACommand;
import org.hito.council.body.Bodies;
import org.hito.council.session.SessionId;
import org.hito.council.session.process.ConveneSessionCommand;
import org.hito.council.session.process.ConveneWarnings;
import org.hito.council.session.web.SavedAgendaApi.AgendaView;
import org.hito.form.FormSchema;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.CommandFormPage;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The form that convenes a session. It works without JavaScript. */
@Controller
class SessionFormPages {

    private final ConveneWarnings warnings;
    private final SavedAgendaApi agendas;
    private final Bodies bodies;
    private final CommandFormPage page;
    private final FormCommands forms;

    SessionFormPages(
            ConveneWarnings warnings, SavedAgendaApi agendas, Bodies bodies, CommandFormPage page, FormCommands forms) {
        this.warnings = warnings;
        this.agendas = agendas;
        this.bodies = bodies;
        this.page = page;
        this.forms = forms;
    }

    /** @param agenda the saved agenda that the form starts with, or null for the usual one */
    @TodayOnly
    @GetMapping({"/bodies/{id}/sessions/new", "/bodies/{id}/sessions/new/{agenda}"})
    String convene(@PathVariable String id, @PathVariable(required = false) @Nullable String agenda, Model model) {
        UUID body = Ids.of(id);
        UUID chosen = agenda == null ? null : agendas.get(id, agenda).id();
        return page.open(around(body, chosen, model), form(body, chosen), model);
    }

    @PostMapping({"/bodies/{id}/sessions/new", "/bodies/{id}/sessions/new/{agenda}"})
    String convene(
            @PathVariable String id,
            @PathVariable(required = false) @Nullable String agenda,
            NativeWebRequest request,
            Model model,
            RedirectAttributes flash) {
        UUID body = Ids.of(id);
        UUID chosen = agenda == null ? null : agendas.get(id, agenda).id();
        return page.submit(around(body, chosen, model), form(body, chosen), request, model, data -> {
            SessionId session = forms.submit(ConveneSessionCommand.class, body, data);
            flash.addFlashAttribute("notice", "council.session.convened");
            return "redirect:/sessions/" + session.id();
        });
    }

    @NotACommand(NotACommand.Reason.FORM_SUPPORT)
    @PostMapping({"/bodies/{id}/sessions/new/fields", "/bodies/{id}/sessions/new/{agenda}/fields"})
    String fields(@PathVariable String id, @RequestParam MultiValueMap<String, String> params, Model model) {
        UUID body = Ids.of(id);
        return page.refreshFields(around(body, null, model), form(body, null), params, model);
    }

    /** An advisory council does not vote, so the page leaves out the questions that have no effect there. */
    private PreparedForm form(UUID body, @Nullable UUID agenda) {
        PreparedForm form = forms.form(ConveneSessionCommand.class, agenda == null ? body : agenda);
        if (!bodies.get(body).advisory()) {
            return form;
        }
        FormSchema schema = form.schema().without("others.heard", "others.onlyInSession", "others.secret");
        boolean nothingWaits =
                schema.field("items").filter(it -> it.options().isEmpty()).isPresent();
        return form.withSchema(nothingWaits ? schema.without("items", "others.before") : schema);
    }

    /** @param chosen the saved agenda that prefills the form, or null for the default one */
    private CommandFormLayout around(UUID body, @Nullable UUID chosen, Model model) {
        String name = bodies.get(body).name();
        String path = "/bodies/" + body;
        List<AgendaView> others = agendas.agendas(body.toString());
        if (!others.isEmpty()) {
            model.addAttribute("before", "council/agendas :: choose");
            model.addAttribute("convened", body);
            model.addAttribute("chosen", chosen);
            model.addAttribute("agendas", others);
        }
        return new CommandFormLayout(
                        "council.session.convene",
                        "council.session.convene.lead",
                        "council.session.convene.do",
                        name,
                        path + "/sessions/new" + (chosen == null ? "" : "/" + chosen),
                        true,
                        new CommandFormLayout.Crumb(path, name),
                        null)
                .warning(data -> warnings.of(
                        body, data.path("date").asString(""), data.path("time").asString("")));
    }
}
