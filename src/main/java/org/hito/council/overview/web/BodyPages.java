package org.hito.council.overview.web;

import java.util.List;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.None;
import org.hito.council.body.AddBody;
import org.hito.council.body.AddSeat;
import org.hito.council.body.Bodies;
import org.hito.council.body.FirmPost;
import org.hito.council.body.GiveSubstitute;
import org.hito.council.body.InitiativesOfBody;
import org.hito.council.body.Position;
import org.hito.council.body.Seat;
import org.hito.council.body.SeatContext;
import org.hito.council.body.Sector;
import org.hito.council.body.web.BodyView;
import org.hito.council.body.web.BodyViews;
import org.hito.council.decision.VotingRecordQuery;
import org.hito.council.rule.BallotsShown;
import org.hito.council.rule.QuorumBy;
import org.hito.council.rule.ThresholdBase;
import org.hito.council.rule.WaivedBy;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The page of a body: its seats, its current and earlier rules, its decisions and its sessions. */
@Controller
class BodyPages {

    private final Bodies bodies;
    private final BodyViews views;
    private final VotingRecordQuery votingRecordQuery;
    private final People people;
    private final Commands commands;
    private final CommunityCalendar calendar;
    private final InitiativesOfBody initiativesOfBody;
    private final BodyDecisionsSection decisions;
    private final BodySessionsSection sessions;

    BodyPages(
            Bodies bodies,
            BodyViews views,
            VotingRecordQuery votingRecordQuery,
            People people,
            Commands commands,
            CommunityCalendar calendar,
            InitiativesOfBody initiativesOfBody,
            BodyDecisionsSection decisions,
            BodySessionsSection sessions) {
        this.bodies = bodies;
        this.views = views;
        this.votingRecordQuery = votingRecordQuery;
        this.people = people;
        this.commands = commands;
        this.calendar = calendar;
        this.initiativesOfBody = initiativesOfBody;
        this.decisions = decisions;
        this.sessions = sessions;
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
        decisions.addTo(model, body, after, opinionsAfter, recommendationsAfter);
        sessions.addTo(model, body);
        model.addAttribute("rules", views.rules(body));
        model.addAttribute("quorumBys", QuorumBy.values());
        model.addAttribute("waivedBys", WaivedBy.values());
        model.addAttribute("thresholdBases", ThresholdBase.values());
        model.addAttribute("ballotsShown", BallotsShown.values());
        model.addAttribute("packs", views.packs());
        model.addAttribute("keeper", mayAddBody());
        model.addAttribute(
                "substitutable",
                bodies.seats(body).stream()
                        .filter(it -> commands.permits(
                                GiveSubstitute.class, new SeatContext(it, bodies.get(body), calendar.today())))
                        .map(Seat::id)
                        .toList());
        model.addAttribute("able", eligibleMembers());
        model.addAttribute("served", mayAddBody() ? initiativesOfBody.of(body) : List.of());
        model.addAttribute("freeFirms", views.freeFirms(bodies.get(body)));
        model.addAttribute("membersOpen", votingRecordQuery.mayRead(body));
        model.addAttribute("advisory", bodies.get(body).advisory());
        model.addAttribute("posts", FirmPost.values());
        model.addAttribute("positions", Position.values());
        model.addAttribute("sectors", Sector.values());
        return "council/body";
    }

    /** Returns the people who may hold a seat. */
    private List<PersonView> eligibleMembers() {
        return people.enabled().stream().filter(it -> !it.oversees()).toList();
    }

    private boolean mayAddBody() {
        return commands.permits(AddBody.class, None.NONE);
    }
}
