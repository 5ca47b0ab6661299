package org.hito.council.session.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.body.Bodies;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.NamedAgendas.NamedAgenda;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.process.ConveneSessionStart;
import org.hito.council.session.process.ShowOfHandsDesk;
import org.hito.council.session.web.AgendasOfBody.AgendaView;
import org.hito.form.FormInvalid;
import org.hito.form.FormView;
import org.hito.platform.Ids;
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

    private final ConveneSessionStart convene;
    private final ConveneWarnings warnings;
    private final AgendasOfBody agendas;
    private final ShowOfHandsDesk hands;
    private final SessionAccess access;
    private final SessionViews views;
    private final Bodies bodies;
    private final StartFormPage page;
    private final MessageSource messages;

    SessionFormPages(
            ConveneSessionStart convene,
            ConveneWarnings warnings,
            AgendasOfBody agendas,
            ShowOfHandsDesk hands,
            SessionAccess access,
            SessionViews views,
            Bodies bodies,
            StartFormPage page,
            MessageSource messages) {
        this.convene = convene;
        this.warnings = warnings;
        this.agendas = agendas;
        this.hands = hands;
        this.access = access;
        this.views = views;
        this.bodies = bodies;
        this.page = page;
        this.messages = messages;
    }

    @GetMapping("/bodies/{id}/sessions/new")
    String convene(@PathVariable String id, Model model) {
        UUID body = Ids.of(id);
        return page.blank(around(body, null, model), convene.onPage(body), model);
    }

    /** The same with the points of another agenda of the body. */
    @GetMapping("/bodies/{id}/sessions/new/{agenda}")
    String convene(@PathVariable String id, @PathVariable String agenda, Model model) {
        NamedAgenda chosen = agendas.get(id, agenda);
        return page.blank(around(chosen.body(), chosen.id(), model), convene.onPage(chosen.id()), model);
    }

    @PostMapping({"/bodies/{id}/sessions/new/fields", "/bodies/{id}/sessions/new/{agenda}/fields"})
    String fields(@PathVariable String id, @RequestParam MultiValueMap<String, String> params, Model model) {
        UUID body = Ids.of(id);
        return page.fields(around(body, null, model), convene.onPage(body), params, model);
    }

    @PostMapping("/bodies/{id}/agendas/{agenda}/remove")
    String remove(@PathVariable String id, @PathVariable String agenda, RedirectAttributes flash) {
        agendas.remove(id, agenda);
        flash.addFlashAttribute("notice", "council.agendas.removed");
        return "redirect:/bodies/" + Ids.of(id) + "/sessions/new";
    }

    @PostMapping("/bodies/{id}/sessions/new")
    String convene(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        UUID body = Ids.of(id);
        return sent(around(body, null, model), convene.onPage(body), request, model, flash);
    }

    @PostMapping("/bodies/{id}/sessions/new/{agenda}")
    String convene(
            @PathVariable String id,
            @PathVariable String agenda,
            NativeWebRequest request,
            Model model,
            RedirectAttributes flash) {
        NamedAgenda chosen = agendas.get(id, agenda);
        return sent(around(chosen.body(), chosen.id(), model), convene.onPage(chosen.id()), request, model, flash);
    }

    private String sent(Around around, Handed handed, NativeWebRequest request, Model model, RedirectAttributes flash) {
        return page.sent(around, handed, request, model, data -> {
            UUID session = convene.submitted(data);
            flash.addFlashAttribute("notice", "council.session.convened");
            return "redirect:/sessions/" + session;
        });
    }

    @GetMapping("/sessions/{id}/items/{number}/hands")
    String hands(@PathVariable String id, @PathVariable int number, Model model, Locale locale) {
        Session session = access.visible(Ids.of(id));
        ShowOfHandsDesk.Handed handed = hands.asked(session, session.point(number));
        point(session, number, model);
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
        Session session = access.visible(Ids.of(id));
        AgendaPoint point = session.point(number);
        hands.permission(session, point).require();
        point(session, number, model);
        ShowOfHandsDesk.Handed handed = rows == null
                ? hands.asked(session, point)
                : hands.shown(session, point, rows.stream().map(Ids::of).collect(Collectors.toSet()));
        model.addAttribute("rows", handed.seats());
        TypedForm typed = TypedForm.of(handed.schema(), handed.initial(), params);
        if (typed.isEdit()) {
            return show(HANDS, model, typed.again(List.of(), messages, locale));
        }
        try {
            hands.put(session, point, handed, typed.data());
            flash.addFlashAttribute("notice", "council.session.hands.noted");
            return "redirect:/sessions/" + session.id();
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

    private AgendaPoint point(Session session, int number, Model model) {
        AgendaPoint point = session.point(number);
        model.addAttribute("meeting", views.of(session));
        model.addAttribute("point", point);
        return point;
    }

    private static String show(String page, Model model, FormView form) {
        model.addAttribute("form", form);
        return page;
    }
}
