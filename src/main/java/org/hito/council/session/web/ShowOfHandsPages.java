package org.hito.council.session.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.council.session.PointContext;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.process.RecordShowOfHands;
import org.hito.form.FormInvalid;
import org.hito.form.FormView;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.workflow.task.form.TypedForm;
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
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The form that records a show of hands on an agenda item. It works without JavaScript. */
@Controller
class ShowOfHandsPages {

    private final SessionAccess access;
    private final SessionViews views;
    private final MessageSource messages;
    private final Commands commands;
    private final RecordShowOfHands hands;

    ShowOfHandsPages(
            SessionAccess access,
            SessionViews views,
            MessageSource messages,
            Commands commands,
            RecordShowOfHands hands) {
        this.access = access;
        this.views = views;
        this.messages = messages;
        this.commands = commands;
        this.hands = hands;
    }

    @TodayOnly
    @GetMapping("/sessions/{id}/items/{number}/hands")
    String hands(@PathVariable String id, @PathVariable int number, Model model, Locale locale) {
        RecordShowOfHands.HandsForm handsForm = hands.form(point(id, number, model));
        model.addAttribute("rows", handsForm.seats());
        return show(model, FormView.of(handsForm.schema(), handsForm.data(), List.of(), messages, locale));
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
        RecordShowOfHands.HandsForm handsForm = rows == null
                ? hands.form(context)
                : hands.form(context, rows.stream().map(Ids::of).collect(Collectors.toSet()));
        model.addAttribute("rows", handsForm.seats());
        TypedForm typed = TypedForm.of(handsForm.schema(), handsForm.initial(), params);
        if (typed.isEdit()) {
            return show(model, typed.redisplay(List.of(), messages, locale));
        }
        UUID session = context.session().id();
        try {
            commands.execute(
                    commands.definition(RecordShowOfHands.class),
                    Target.of(session).with("number", number),
                    locked -> hands.record(locked, handsForm, typed.data()));
            flash.addFlashAttribute("notice", "council.session.hands.noted");
            return "redirect:/sessions/" + session;
        } catch (FormInvalid invalid) {
            response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
            return show(model, typed.redisplay(invalid.fieldErrors(), messages, locale));
        }
    }

    /** Loads the point for the page, if the user may record a show of hands on it. */
    private PointContext point(String id, int number, Model model) {
        PointContext context = access.context(access.visible(Ids.of(id))).point(number);
        hands.permission(context).require();
        model.addAttribute("meeting", views.of(context.parent()));
        model.addAttribute("point", context.point());
        return context;
    }

    private static String show(Model model, FormView form) {
        model.addAttribute("form", form);
        return "council/session-hands";
    }
}
