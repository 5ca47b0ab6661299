package org.hito.council.session.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.Commands;
import org.hito.command.NotACommand;
import org.hito.command.Target;
import org.hito.council.body.Bodies;
import org.hito.council.session.PointContext;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionId;
import org.hito.council.session.WaitingMatters;
import org.hito.council.session.process.ConveneSessionCommand;
import org.hito.council.session.process.RecordShowOfHands;
import org.hito.council.session.web.AgendasOfBody.AgendaView;
import org.hito.form.FormInvalid;
import org.hito.form.FormSchema;
import org.hito.form.FormView;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.workflow.task.FormCommands;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.hito.workflow.task.TaskForms.Handed;
import org.hito.workflow.task.TypedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The two forms of a session that are pages of their own: convening it, and writing down hands. They work without script. */
@Controller
class SessionFormPages {

    private static final String HANDS = "council/session-hands";

    private final ConveneWarnings warnings;
    private final AgendasOfBody agendas;
    private final SessionAccess access;
    private final SessionViews views;
    private final Bodies bodies;
    private final StartFormPage page;
    private final MessageSource messages;
    private final WaitingMatters matters;
    private final Commands commands;
    private final FormCommands forms;
    private final RecordShowOfHands hands;

    SessionFormPages(
            ConveneWarnings warnings,
            AgendasOfBody agendas,
            SessionAccess access,
            SessionViews views,
            Bodies bodies,
            StartFormPage page,
            MessageSource messages,
            RecordShowOfHands hands,
            WaitingMatters matters,
            Commands commands,
            FormCommands forms) {
        this.warnings = warnings;
        this.agendas = agendas;
        this.access = access;
        this.views = views;
        this.bodies = bodies;
        this.page = page;
        this.messages = messages;
        this.hands = hands;
        this.matters = matters;
        this.commands = commands;
        this.forms = forms;
    }

    /** @param agenda the saved agenda that the form starts with, or null for the usual one */
    @TodayOnly
    @GetMapping({"/bodies/{id}/sessions/new", "/bodies/{id}/sessions/new/{agenda}"})
    String convene(@PathVariable String id, @PathVariable(required = false) @Nullable String agenda, Model model) {
        UUID body = Ids.of(id);
        UUID chosen = agenda == null ? null : agendas.get(id, agenda).id();
        return page.blank(around(body, chosen, model), form(body, chosen), model);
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
        return page.sent(around(body, chosen, model), form(body, chosen), request, model, data -> {
            SessionId session = forms.submit(ConveneSessionCommand.class, body, data);
            flash.addFlashAttribute("notice", "council.session.convened");
            return "redirect:/sessions/" + session.id();
        });
    }

    @NotACommand(NotACommand.Reason.FORM_SUPPORT)
    @PostMapping({"/bodies/{id}/sessions/new/fields", "/bodies/{id}/sessions/new/{agenda}/fields"})
    String fields(@PathVariable String id, @RequestParam MultiValueMap<String, String> params, Model model) {
        UUID body = Ids.of(id);
        return page.fields(around(body, null, model), form(body, null), params, model);
    }

    /** The page offers only the oldest waiting items, and no voting options for an advisory council. */
    private Handed form(UUID body, @Nullable UUID agenda) {
        Handed form = matters.onPage(forms.form(ConveneSessionCommand.class, agenda == null ? body : agenda), "items");
        if (!bodies.get(body).advisory()) {
            return form;
        }
        FormSchema schema = form.schema().without("others.heard", "others.onlyInSession", "others.secret");
        boolean nothingWaits =
                schema.field("items").filter(it -> it.options().isEmpty()).isPresent();
        return form.offering(nothingWaits ? schema.without("items", "others.before") : schema);
    }

    @TodayOnly
    @GetMapping("/sessions/{id}/items/{number}/hands")
    String hands(@PathVariable String id, @PathVariable int number, Model model, Locale locale) {
        RecordShowOfHands.Handed handed = hands.form(point(id, number, model));
        model.addAttribute("rows", handed.seats());
        return show(HANDS, model, FormView.of(handed.schema(), handed.data(), List.of(), messages, locale));
    }

    @PostMapping("/sessions/{id}/items/{number}/hands")
    String hands(
            @PathVariable String id,
            @PathVariable int number,
            @RequestParam(name = "_rows", required = false) @Nullable Set<String> rows,
            @RequestParam MultiValueMap<String, String> params,
            HttpServletResponse response,
            Model model,
            RedirectAttributes flash,
            Locale locale) {
        PointContext context = point(id, number, model);
        RecordShowOfHands.Handed handed = rows == null
                ? hands.form(context)
                : hands.form(context, rows.stream().map(Ids::of).collect(Collectors.toSet()));
        model.addAttribute("rows", handed.seats());
        TypedForm typed = TypedForm.of(handed.schema(), handed.initial(), params);
        if (typed.isEdit()) {
            return show(HANDS, model, typed.again(List.of(), messages, locale));
        }
        UUID session = context.session().id();
        try {
            commands.execute(
                    commands.definition(RecordShowOfHands.class),
                    Target.of(session).with("number", number),
                    locked -> hands.record(locked, handed, typed.data()));
            flash.addFlashAttribute("notice", "council.session.hands.noted");
            return "redirect:/sessions/" + session;
        } catch (FormInvalid invalid) {
            response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
            return show(HANDS, model, typed.again(invalid.fieldErrors(), messages, locale));
        }
    }

    /** @param chosen the agenda with whose points the form begins, or null for the usual one */
    private Around around(UUID body, @Nullable UUID chosen, Model model) {
        String name = bodies.get(body).name();
        String path = "/bodies/" + body;
        List<AgendaView> others = agendas.agendas(body.toString());
        if (!others.isEmpty()) {
            model.addAttribute("before", "council/agendas :: choose");
            model.addAttribute("convened", body);
            model.addAttribute("chosen", chosen);
            model.addAttribute("agendas", others);
        }
        return new Around(
                        "council.session.convene",
                        "council.session.convene.lead",
                        "council.session.convene.do",
                        name,
                        path + "/sessions/new" + (chosen == null ? "" : "/" + chosen),
                        true,
                        new Around.Crumb(path, name),
                        null)
                .warning(data -> warnings.of(
                        body, data.path("date").asString(""), data.path("time").asString("")));
    }

    /** Loads the point for the page, if the user may record a show of hands on it. */
    private PointContext point(String id, int number, Model model) {
        PointContext context = access.context(access.visible(Ids.of(id))).point(number);
        hands.permission(context).require();
        model.addAttribute("meeting", views.of(context.parent()));
        model.addAttribute("point", context.point());
        return context;
    }

    private static String show(String page, Model model, FormView form) {
        model.addAttribute("form", form);
        return page;
    }
}
