package org.hito.council.session.web;

import jakarta.servlet.http.HttpServletResponse;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.council.body.Bodies;
import org.hito.council.round.SetDeadline;
import org.hito.council.session.AgreedBefore;
import org.hito.council.session.AttendanceChoice;
import org.hito.council.session.LastMinutes;
import org.hito.council.session.MinutesOfSession;
import org.hito.council.session.NoticePeriod;
import org.hito.council.session.ProposeForAgenda;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionMode;
import org.hito.council.session.SessionOfficers;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.TakeAttendance;
import org.hito.council.session.process.RecordAttendance;
import org.hito.platform.AfterRequest;
import org.hito.platform.Constants;
import org.hito.platform.Ids;
import org.hito.platform.StateMoved;
import org.hito.platform.web.Moments;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The page of a session: what is on now and the way to the ballot, and for whoever runs it the acts. It works without script. */
@Controller
@RequestMapping("/sessions/{id}")
class SessionPages {

    private static final String SEAT = "seat-";

    private final SessionAccess access;
    private final SessionViews views;
    private final TakeAttendance attendance;
    private final MinutesOfSession minutes;
    private final Moments moments;
    private final ProposeForAgenda propose;
    private final LastMinutes lastMinutes;
    private final NoticePeriod noticePeriod;
    private final Bodies bodies;
    private final AgreedBefore agreed;
    private final SetDeadline deadline;
    private final Commands commands;
    private final SessionOfficers officers;
    private final Clock clock;
    private final MessageSource messages;

    SessionPages(
            SessionAccess access,
            SessionViews views,
            TakeAttendance attendance,
            MinutesOfSession minutes,
            Moments moments,
            ProposeForAgenda propose,
            LastMinutes lastMinutes,
            NoticePeriod noticePeriod,
            Bodies bodies,
            AgreedBefore agreed,
            SetDeadline deadline,
            Commands commands,
            SessionOfficers officers,
            Clock clock,
            MessageSource messages) {
        this.access = access;
        this.views = views;
        this.attendance = attendance;
        this.minutes = minutes;
        this.moments = moments;
        this.propose = propose;
        this.lastMinutes = lastMinutes;
        this.noticePeriod = noticePeriod;
        this.bodies = bodies;
        this.agreed = agreed;
        this.deadline = deadline;
        this.commands = commands;
        this.officers = officers;
        this.clock = clock;
        this.messages = messages;
    }

    @GetMapping
    String session(@PathVariable String id, @RequestParam(defaultValue = "false") boolean vote, Model model) {
        Session session = seen(id);
        SessionView meeting = views.of(session);
        SessionView.PointView open = meeting.now();
        if (vote && open != null && open.may("vote") && !open.voted()) {
            return "redirect:/rounds/" + open.round();
        }
        model.addAttribute("meeting", meeting);
        model.addAttribute("advisory", bodies.get(session.body()).advisory());
        if (meeting.may("add")) {
            ProposeForAgenda.Standing agenda = propose.standing(session.body());
            model.addAttribute("waiting", agenda.waiting());
            model.addAttribute("proposed", agenda.proposed());
            model.addAttribute("lastMinutes", lastMinutes.of(session.body()));
            model.addAttribute(
                    "late", noticePeriod.isLate(bodies.get(session.body()).rule(), session.planned()));
        }
        if (meeting.may("move")) {
            model.addAttribute(
                    "shortNotice", bodies.get(session.body()).rule().shortNotice() && access.chairs(session.body()));
        }
        if (session.status().ahead()) {
            model.addAttribute(
                    "lastClosing", deadline.latest(bodies.get(session.body()).rule()));
        }
        model.addAttribute("heldOn", moments.day(session.planned()));
        model.addAttribute("early", session.status() == SessionStatus.CONVENED && session.isEarly(clock.instant()));
        if (meeting.may("officers")) {
            model.addAttribute("candidates", new TreeMap<>(officers.candidates(session, attendance.seats(session))));
        }
        model.addAttribute("modes", AttendanceChoice.values());
        model.addAttribute("sessionModes", SessionMode.values());
        model.addAttribute("minutes", minutes.of(session.id()));
        model.addAttribute("agreed", session.status().ahead() ? agreed.of(session) : List.of());
        return "council/session";
    }

    /** What is on now again, for the open page; a page that shows another state is loaded anew. */
    @GetMapping("/now")
    String now(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String was,
            HttpServletResponse response,
            Model model) {
        SessionView session = views.of(seen(id));
        if (was != null && !was.equals(session.state())) {
            response.setHeader("HX-Refresh", "true");
        }
        model.addAttribute("meeting", session);
        model.addAttribute("advisory", bodies.get(session.body().id()).advisory());
        return "council/session :: now";
    }

    /** The page posts one field for each seat instead of the API's form. */
    @PostMapping("/attendance")
    String attendance(
            @PathVariable String id, @RequestParam MultiValueMap<String, String> params, RedirectAttributes flash) {
        UUID session = Ids.of(id);
        Redirect back = new Redirect("/sessions/" + session, Map.of());
        try {
            return commands.execute(commands.definition(RecordAttendance.class), Target.of(session), context -> {
                if (params.toSingleValueMap().entrySet().stream()
                        .anyMatch(it ->
                                it.getKey().startsWith(SEAT) && it.getValue().isEmpty())) {
                    throw StateMoved.slip("problem.attendance-incomplete");
                }
                attendance.record(context.session(), modes(params));
                return back.notice("council.session.attendance.noted").send(flash);
            });
        } catch (StateMoved rejected) {
            AfterRequest.told(rejected);
            return back.notice(
                            messages.getMessage(
                                    rejected.messageKey(), rejected.args(), LocaleContextHolder.getLocale()),
                            "bad")
                    .with("typedAttendance", modes(params))
                    .send(flash);
        }
    }

    private static Map<UUID, AttendanceChoice> modes(MultiValueMap<String, String> params) {
        Map<UUID, AttendanceChoice> modes = new LinkedHashMap<>();
        params.toSingleValueMap().forEach((name, value) -> {
            if (name.startsWith(SEAT) && !value.isEmpty()) {
                modes.put(Ids.of(name.substring(SEAT.length())), Constants.of(AttendanceChoice.values(), value));
            }
        });
        return modes;
    }

    private Session seen(String id) {
        return access.visible(Ids.of(id));
    }
}
