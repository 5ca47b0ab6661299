package org.hito.council.overview.web;

import java.util.List;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.None;
import org.hito.council.advisory.web.OpinionViews;
import org.hito.council.ahead.SessionSchedule;
import org.hito.council.body.AddBody;
import org.hito.council.body.AddSeat;
import org.hito.council.body.Bodies;
import org.hito.council.body.BodyKind;
import org.hito.council.body.FirmPost;
import org.hito.council.body.GiveSubstitute;
import org.hito.council.body.InitiativesOfBody;
import org.hito.council.body.Position;
import org.hito.council.body.Seat;
import org.hito.council.body.SeatContext;
import org.hito.council.body.Sector;
import org.hito.council.body.web.BodyView;
import org.hito.council.body.web.BodyViews;
import org.hito.council.condition.ConditionList;
import org.hito.council.condition.web.ConditionViews;
import org.hito.council.decision.MemberRecords;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.Recommendations;
import org.hito.council.minutes.web.MinutesViews;
import org.hito.council.round.RoundList;
import org.hito.council.round.web.RoundViews;
import org.hito.council.rule.BallotsShown;
import org.hito.council.rule.QuorumBy;
import org.hito.council.rule.ThresholdBase;
import org.hito.council.rule.WaivedBy;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionList;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeChoices;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.Ids;
import org.hito.platform.PastMoment;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** Pages of bodies: who sits, since when, which rule holds and held, what is open. */
@Controller
class BodyPages {

    private static final int ROUNDS = 20;
    private static final int SESSIONS = 10;
    private static final int CONDITIONS = 10;
    private static final int MINUTES = 12;
    private static final int OPINIONS = 12;
    private static final int RECOMMENDED_POINTS = 6;

    private final Bodies bodies;
    private final BodyViews views;
    private final RoundList rounds;
    private final RoundViews roundViews;
    private final OpinionViews opinions;
    private final InitiativeChoices choices;
    private final ConditionList conditions;
    private final ConditionViews conditionViews;
    private final MemberRecords members;
    private final MinutesList minutes;
    private final MinutesViews minutesViews;
    private final SessionList sessions;
    private final SessionAccess sessionAccess;
    private final People people;
    private final Commands commands;
    private final CommunityCalendar calendar;
    private final SessionSchedule schedule;
    private final Recommendations recommendations;
    private final InitiativesOfBody served;
    private final Lists lists;

    BodyPages(
            Bodies bodies,
            BodyViews views,
            RoundList rounds,
            RoundViews roundViews,
            OpinionViews opinions,
            InitiativeChoices choices,
            ConditionList conditions,
            ConditionViews conditionViews,
            MemberRecords members,
            MinutesList minutes,
            MinutesViews minutesViews,
            SessionList sessions,
            SessionAccess sessionAccess,
            People people,
            Commands commands,
            CommunityCalendar calendar,
            SessionSchedule schedule,
            Recommendations recommendations,
            InitiativesOfBody served,
            Lists lists) {
        this.bodies = bodies;
        this.views = views;
        this.rounds = rounds;
        this.roundViews = roundViews;
        this.opinions = opinions;
        this.choices = choices;
        this.conditions = conditions;
        this.conditionViews = conditionViews;
        this.members = members;
        this.minutes = minutes;
        this.minutesViews = minutesViews;
        this.sessions = sessions;
        this.sessionAccess = sessionAccess;
        this.people = people;
        this.commands = commands;
        this.calendar = calendar;
        this.schedule = schedule;
        this.recommendations = recommendations;
        this.served = served;
        this.lists = lists;
    }

    /** @param called words by which the initiative of a new body is looked for, where there are many */
    @GetMapping("/bodies")
    String list(@RequestParam(required = false) @Nullable String called, Model model) {
        RecordList<BodyView> list =
                lists.of("councils", bodies.all().stream().map(views::of).toList());
        list.text("name", BodyView::name)
                .searched()
                .link(it -> "/bodies/" + it.id())
                .drawnBy("council/bodies :: notes");
        list.label("kind", BodyKind.class, BodyView::kind).filter();
        list.number("seats", it -> it.seats().size()).drawnBy("council/bodies :: seats");
        list.empty("users-group", "council.bodies.empty", "council.bodies.empty.text")
                .addTo(model);
        model.addAttribute("kinds", BodyKind.values());
        model.addAttribute("packs", views.packs());
        model.addAttribute("keeper", keeper());
        model.addAttribute("initiatives", keeper() ? choices.of("true", query -> query, null, called) : null);
        return "council/bodies";
    }

    @GetMapping("/bodies/{id}")
    String body(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable String opinionsAfter,
            @RequestParam(required = false) @Nullable String recommendationsAfter,
            Model model) {
        UUID body = Ids.of(id);
        BodyView view = views.of(bodies.get(body));
        model.addAttribute("body", view);
        model.addAttribute("full", AddSeat.full(view.kind(), view.seats().size()));
        model.addAttribute(
                "rounds",
                rounds.page(new RoundList.Filter(null, body, null), after, ROUNDS)
                        .with(roundViews::of));
        model.addAttribute(
                "conditions",
                conditionViews.of(conditions
                        .page(new ConditionList.Filter(null, body, true), null, CONDITIONS)
                        .items()));
        model.addAttribute(
                "sessions",
                sessions.page(new SessionList.Filter(body, null), null, SESSIONS)
                        .items());
        model.addAttribute("restrictedSessions", schedule.restricted(body));
        model.addAttribute("convenes", PastMoment.read() == null && sessionAccess.convenes(bodies.get(body)));
        model.addAttribute("rules", views.rules(body));
        model.addAttribute("quorumBys", QuorumBy.values());
        model.addAttribute("waivedBys", WaivedBy.values());
        model.addAttribute("thresholdBases", ThresholdBase.values());
        model.addAttribute("ballotsShown", BallotsShown.values());
        model.addAttribute("packs", views.packs());
        model.addAttribute("keeper", keeper());
        model.addAttribute(
                "substitutable",
                bodies.seats(body).stream()
                        .filter(it -> commands.permits(
                                GiveSubstitute.class, new SeatContext(it, bodies.get(body), calendar.today())))
                        .map(Seat::id)
                        .toList());
        model.addAttribute("able", able());
        model.addAttribute("served", keeper() ? served.of(body) : List.of());
        model.addAttribute("freeFirms", views.freeFirms(bodies.get(body)));
        model.addAttribute("membersOpen", members.open(body));
        model.addAttribute(
                "minutes",
                minutes.page(new MinutesList.Filter(body, null, null), null, MINUTES)
                        .with(minutesViews::lines));
        model.addAttribute("opinions", opinions.before(body, opinionsAfter, OPINIONS));
        model.addAttribute("advisory", bodies.get(body).advisory());
        model.addAttribute(
                "recommended", recommendations.of(bodies.get(body), recommendationsAfter, RECOMMENDED_POINTS));
        model.addAttribute("posts", FirmPost.values());
        model.addAttribute("positions", Position.values());
        model.addAttribute("sectors", Sector.values());
        return "council/body";
    }

    /** Who may sit in a body, to be chosen by name. */
    private List<PersonView> able() {
        return people.enabled().stream()
                .filter(it -> !it.has(Role.ADMINISTRATOR) && !it.has(Role.AUDITOR))
                .toList();
    }

    private boolean keeper() {
        return commands.permits(AddBody.class, None.NONE);
    }
}
