package org.hito.council.session.web;

import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.hito.command.NotACommand;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.council.body.Bodies;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionContext;
import org.hito.council.session.agenda.AgendaAttachments;
import org.hito.council.session.agenda.AgendaRowInput;
import org.hito.council.session.agenda.ArrangeAgenda;
import org.hito.platform.AfterRequest;
import org.hito.platform.Ids;
import org.hito.platform.file.WrongFileType;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.problem.TooLarge;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The page for ordering an agenda and attaching files to its items. It works without JavaScript. */
@Controller
@RequestMapping("/sessions/{id}")
class AgendaPages {

    private static final String PAGE = "council/session-agenda";

    /** An agenda item with the user's input for it. */
    record Row(
            SessionView.PointView point,
            @Nullable String presenter,
            @Nullable String minutes,
            boolean secret) {}

    private final SessionAccess access;
    private final SessionViews views;
    private final AgendaAttachments attachments;
    private final Bodies bodies;
    private final MessageSource messages;
    private final ArrangeAgenda arrange;

    AgendaPages(
            SessionAccess access,
            SessionViews views,
            AgendaAttachments attachments,
            Bodies bodies,
            ArrangeAgenda arrange,
            MessageSource messages) {
        this.access = access;
        this.views = views;
        this.attachments = attachments;
        this.bodies = bodies;
        this.arrange = arrange;
        this.messages = messages;
    }

    @TodayOnly
    @GetMapping("/agenda")
    String agenda(@PathVariable String id, Model model) {
        SessionView meeting = arrangeable(id, model);
        List<Row> rows = meeting.agenda().stream()
                .map(it -> new Row(it, it.presenter(), Objects.toString(it.minutes(), null), it.secret()))
                .toList();
        return show(meeting, rows, model);
    }

    @NotACommand(NotACommand.Reason.FORM_SUPPORT)
    @PostMapping(path = "/agenda", params = "up")
    String up(@PathVariable String id, @RequestParam int up, HttpServletRequest request, Model model) {
        return shift(id, up, -1, request, model);
    }

    @NotACommand(NotACommand.Reason.FORM_SUPPORT)
    @PostMapping(
            path = "/agenda",
            params = {"down", "!up"})
    String down(@PathVariable String id, @RequestParam int down, HttpServletRequest request, Model model) {
        return shift(id, down, 1, request, model);
    }

    /** Shows the typed rows again with one point moved by one place, without saving. */
    private String shift(String id, int number, int by, HttpServletRequest request, Model model) {
        SessionView meeting = arrangeable(id, model);
        List<Row> rows = new ArrayList<>();
        for (AgendaRowInput typed : AgendaRowInput.all(Target.of(request))) {
            meeting.agenda().stream()
                    .filter(it -> it.number() == typed.number())
                    .forEach(it -> rows.add(new Row(
                            it,
                            typed.presenter(),
                            typed.minutes(),
                            Objects.requireNonNullElse(typed.secret(), it.secret()))));
        }
        int from = rows.stream().map(it -> it.point().number()).toList().indexOf(number);
        if (from >= 0 && from + by >= 0 && from + by < rows.size()) {
            Collections.swap(rows, from, from + by);
        }
        model.addAttribute("moved", number);
        return show(meeting, rows, model);
    }

    @NotACommand(NotACommand.Reason.UPLOAD)
    @PostMapping("/items/{number}/papers")
    String add(
            @PathVariable String id,
            @PathVariable int number,
            @RequestParam MultipartFile file,
            RedirectAttributes flash,
            Locale locale) {
        Session session = seen(id);
        Redirect back = new Redirect("/sessions/" + session.id(), Map.of());
        try {
            attachments.add(session.id(), number, AgendaApi.name(file), file);
            return back.notice("council.agenda.paper-added").send(flash);
        } catch (BadInput | StateConflict | WrongFileType | TooLarge rejected) {
            AfterRequest.rememberRejection(rejected);
            return back.notice(messages.getMessage(rejected.messageKey(), rejected.args(), locale), "bad")
                    .send(flash);
        }
    }

    private SessionView arrangeable(String id, Model model) {
        SessionContext context = access.context(seen(id));
        arrange.permission(context).and(arrange.precondition(context)).require();
        model.addAttribute("saved", arrange.fields(context, Target.NONE));
        return views.of(context);
    }

    private String show(SessionView meeting, List<Row> rows, Model model) {
        model.addAttribute("meeting", meeting);
        model.addAttribute("rows", rows);
        model.addAttribute(
                "secretBallot", bodies.get(meeting.body().id()).rule().secretBallot());
        return PAGE;
    }

    private Session seen(String id) {
        return access.visible(Ids.of(id));
    }
}
