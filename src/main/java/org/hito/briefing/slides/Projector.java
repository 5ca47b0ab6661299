package org.hito.briefing.slides;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.briefing.brief.BriefTexts;
import org.hito.briefing.slides.Slide.Part;
import org.hito.briefing.slides.Slide.Style;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.council.rule.VoteCall;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.ProjectionTable;
import org.hito.council.session.Session;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.attendance.GuestsAndApologies;
import org.hito.council.session.projection.Onlookers;
import org.hito.platform.i18n.DateFormatter;
import org.springframework.stereotype.Component;

/** Decides what a session's projector shows now: the agenda, a point's slides, its vote or its result. */
@Component
public class Projector {

    private final ProjectionTable projection;
    private final Onlookers onlookers;
    private final GuestsAndApologies guests;
    private final RoundList rounds;
    private final RoundAccess access;
    private final Bodies bodies;
    private final MatterSlides matters;
    private final VoteSlides votes;
    private final ItemTitles titles;
    private final DateFormatter dates;
    private final BriefTexts texts;

    Projector(
            ProjectionTable projection,
            Onlookers onlookers,
            GuestsAndApologies guests,
            RoundList rounds,
            RoundAccess access,
            Bodies bodies,
            MatterSlides matters,
            VoteSlides votes,
            ItemTitles titles,
            DateFormatter dates,
            BriefTexts texts) {
        this.projection = projection;
        this.onlookers = onlookers;
        this.guests = guests;
        this.rounds = rounds;
        this.access = access;
        this.bodies = bodies;
        this.matters = matters;
        this.votes = votes;
        this.titles = titles;
        this.dates = dates;
        this.texts = texts;
    }

    /** The caller has checked that the user is one of the session's officers. */
    public Deck of(Session session) {
        return projection.shown(session).map(it -> point(session, it)).orElseGet(() -> agenda(session));
    }

    private Deck point(Session session, AgendaPoint point) {
        String title = titles.say(point.title());
        String number = texts.get("slides.point", point.place());
        String header = number + " · " + title;
        if (!access.mayReadDocuments(point.item())
                || !onlookers.uncleared(session, point).isEmpty()) {
            List<Part> parts = List.of(Style.TITLE.of(title), Style.TEXT.of(texts.get("slides.waits")));
            return new Deck(
                    "title-" + point.number(),
                    header,
                    number,
                    new SlideBuilder(texts).cover().flow(title, parts).build(),
                    0,
                    false);
        }
        boolean guarded = onlookers.mayComeIn(session, point);
        Optional<Round> round = Optional.ofNullable(point.round()).map(rounds::get);
        if (round.isPresent() && !round.get().open()) {
            List<Slide> result = votes.result(round.get(), title, badge(point, round));
            return new Deck(
                    "result-" + point.number(), header, texts.get("slides.result"), result, result.size(), guarded);
        }
        MatterSlides.Presentation presentation = matters.present(rounds.item(point.item()), point);
        if (round.isEmpty()) {
            return new Deck("slides-" + point.number(), header, number, presentation.slides(), 0, guarded);
        }
        List<Slide> vote = votes.open(round.get(), presentation.asked());
        List<Slide> all =
                Stream.concat(vote.stream(), presentation.details().stream()).toList();
        return new Deck(
                "vote-" + point.number(),
                header,
                texts.get("slides.voting", votes.progress(round.get())),
                all,
                vote.size(),
                guarded);
    }

    /** It shows no outcome if the session has guests, because any of them may be in the room between two points. */
    private Deck agenda(Session session) {
        Body body = bodies.get(session.body());
        boolean outcomes = guests.guests(session.id()).isEmpty();
        String heading = texts.get("council.session.agenda");
        List<Part> parts = new ArrayList<>(
                List.of(Style.TITLE.of(heading), Style.LEAD.of(standing(session, body)), Style.SPACE.of("")));
        for (AgendaPoint point : session.agenda()) {
            String badge = outcomes || point.status() != AgendaStatus.DECIDED
                    ? badge(point, Optional.ofNullable(point.round()).map(rounds::get))
                    : "HEARD";
            parts.add(Style.ROW
                    .of(point.place() + ". " + titles.say(point.title()), 2)
                    .withAside(texts.get("status." + badge)));
        }
        List<Slide> slides = new SlideBuilder(texts).flow(heading, parts).build();
        return new Deck(
                "agenda",
                body.name(),
                texts.get("council.session.of", dates.day(session.planned())),
                slides,
                slides.size(),
                false);
    }

    private String standing(Session session, Body body) {
        if (session.status() != SessionStatus.OPEN) {
            return texts.get("slides.session." + session.status(), dates.moment(session.planned()));
        }
        int present = session.presentBySeat().size();
        int seats =
                (int) session.seats().stream().filter(it -> it.holder() != null).count();
        if (body.advisory()) {
            return texts.get("council.session.present", present, seats);
        }
        int needed = body.rule().quorumOf(seats, new VoteCall(true, session.secondCall()));
        return texts.get(present < needed ? "slides.no-quorum" : "slides.quorum", present, seats, needed);
    }

    private static String badge(AgendaPoint point, Optional<Round> round) {
        return point.status()
                .badge(
                        point.heard(),
                        round.map(it -> it.end().outcome()).orElse(null),
                        round.map(Round::chosen).orElse(null));
    }
}
