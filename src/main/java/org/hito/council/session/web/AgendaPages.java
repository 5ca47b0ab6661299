package org.hito.council.session.web;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.hito.council.body.Bodies;
import org.hito.council.session.ArrangeAgenda;
import org.hito.council.session.KeepPapers;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.workflow.task.ActTold;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Where an agenda is put into order, and files are added to its points. It works without script. */
@Controller
@RequestMapping("/sessions/{id}")
class AgendaPages {

    private static final String PAGE = "council/session-agenda";

    /** A point with what is typed about it. */
    record Row(SessionView.PointView point, @Nullable String presenter, @Nullable String minutes, boolean secret) {}

    private final SessionAccess access;
    private final SessionViews views;
    private final AgendaActs acts;
    private final ArrangeAgenda arrange;
    private final KeepPapers keep;
    private final ActTold told;
    private final Bodies bodies;

    AgendaPages(
            SessionAccess access,
            SessionViews views,
            AgendaActs acts,
            ArrangeAgenda arrange,
            KeepPapers keep,
            ActTold told,
            Bodies bodies) {
        this.access = access;
        this.views = views;
        this.acts = acts;
        this.arrange = arrange;
        this.keep = keep;
        this.told = told;
        this.bodies = bodies;
    }

    @TodayOnly
    @GetMapping("/agenda")
    String agenda(@PathVariable String id, Model model) {
        Session session = seen(id);
        arrange.permission(session, access.standing(session)).require();
        SessionView meeting = views.of(session);
        return show(
                meeting,
                meeting.agenda().stream()
                        .map(it -> new Row(
                                it,
                                it.presenter(),
                                it.minutes() == null ? null : String.valueOf(it.minutes()),
                                it.secret()))
                        .toList(),
                model);
    }

    /**
     * Keeps the order in which the points are sent, or shows it changed by one step.
     *
     * @param secret numbers of the points whose vote is ticked as secret
     * @param ballots the page asks which are
     * @param up the point that is to come one earlier, or null
     * @param down the point that is to come one later, or null
     */
    @PostMapping("/agenda")
    String agenda(
            @PathVariable String id,
            @RequestParam(defaultValue = "") List<Integer> point,
            @RequestParam(required = false) String @Nullable [] presenter,
            @RequestParam(required = false) String @Nullable [] minutes,
            @RequestParam(defaultValue = "") List<Integer> secret,
            @RequestParam(defaultValue = "false") boolean ballots,
            @RequestParam(required = false) @Nullable Integer up,
            @RequestParam(required = false) @Nullable Integer down,
            Model model,
            RedirectAttributes flash) {
        Session session = seen(id);
        if (up == null && down == null) {
            return told.typed("/sessions/" + session.id(), flash, () -> {
                acts.arrange(session.id(), sent(point, presenter, minutes, ballots ? secret : null));
                return "council.agenda.arranged";
            });
        }
        arrange.permission(session, access.standing(session)).require();
        SessionView meeting = views.of(session);
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < point.size(); i++) {
            int number = point.get(i);
            int at = i;
            meeting.agenda().stream()
                    .filter(it -> it.number() == number)
                    .forEach(it -> rows.add(new Row(
                            it,
                            typed(presenter, at),
                            typed(minutes, at),
                            ballots ? secret.contains(number) : it.secret())));
        }
        step(rows, up == null ? down : up, up == null ? 1 : -1);
        model.addAttribute("moved", up == null ? down : up);
        return show(meeting, rows, model);
    }

    private static void step(List<Row> rows, @Nullable Integer number, int by) {
        for (int i = 0; i < rows.size(); i++) {
            if (number != null && rows.get(i).point().number() == number) {
                if (i + by >= 0 && i + by < rows.size()) {
                    Collections.swap(rows, i, i + by);
                }
                return;
            }
        }
    }

    private static SentAgenda sent(
            List<Integer> points,
            String @Nullable [] presenters,
            String @Nullable [] minutes,
            @Nullable List<Integer> secret) {
        List<SentAgenda.SentSlot> slots = new ArrayList<>();
        for (int i = 0; i < points.size(); i++) {
            slots.add(new SentAgenda.SentSlot(
                    points.get(i),
                    typed(presenters, i),
                    number(typed(minutes, i)),
                    secret == null ? null : secret.contains(points.get(i))));
        }
        return new SentAgenda(slots, null);
    }

    private static @Nullable String typed(String @Nullable [] all, int i) {
        return all == null || i >= all.length ? null : all[i];
    }

    /** What is no number is too long for a point, and refused as such. */
    private static @Nullable Integer number(@Nullable String typed) {
        if (typed == null || typed.isBlank()) {
            return null;
        }
        return typed.strip().matches("[0-9]{1,6}") ? Integer.valueOf(typed.strip()) : Integer.MAX_VALUE;
    }

    @PostMapping("/items/{number}/papers")
    String add(
            @PathVariable String id,
            @PathVariable int number,
            @RequestParam MultipartFile file,
            RedirectAttributes flash) {
        Session session = seen(id);
        return told.typed("/sessions/" + session.id(), flash, () -> {
            keep.add(session.id(), number, AgendaApi.name(file), file);
            return "council.agenda.paper-added";
        });
    }

    @PostMapping("/papers/{paper}/remove")
    String remove(@PathVariable String id, @PathVariable String paper, RedirectAttributes flash) {
        Session session = seen(id);
        return told.on(
                "/sessions/" + session.id(),
                flash,
                "council.agenda.paper-removed",
                () -> keep.remove(session.id(), Ids.of(paper)));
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
