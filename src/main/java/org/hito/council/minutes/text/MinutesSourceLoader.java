package org.hito.council.minutes.text;

import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.body.Bodies;
import org.hito.council.item.Item;
import org.hito.council.item.ItemTitles;
import org.hito.council.minutes.text.MinutesSources.SetCondition;
import org.hito.council.minutes.text.MinutesSources.Step;
import org.hito.council.round.Condition;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.recordedvote.PhonedVotes;
import org.hito.council.round.recordedvote.PhonedVotes.PhonedVote;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AttendancePeriod;
import org.hito.council.session.Session;
import org.hito.council.session.SessionRemark;
import org.hito.council.session.agenda.SessionTexts;
import org.hito.council.session.attendance.Apology;
import org.hito.council.session.attendance.GuestsAndApologies;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Loads the data from which the minutes of a closed session are generated. */
@Component
public class MinutesSourceLoader {

    private final Bodies bodies;
    private final RoundList rounds;
    private final Initiatives initiatives;
    private final People people;
    private final RoundStepReader steps;
    private final GuestsAndApologies guestsAndApologies;
    private final ItemTitles titles;
    private final SessionTexts sessionTexts;
    private final PhonedVotes phonedVotes;
    private final JdbcClient jdbc;
    private final FilledSeatHistory filledSeatHistory;

    MinutesSourceLoader(
            Bodies bodies,
            RoundList rounds,
            Initiatives initiatives,
            People people,
            RoundStepReader steps,
            GuestsAndApologies guestsAndApologies,
            ItemTitles titles,
            SessionTexts sessionTexts,
            PhonedVotes phonedVotes,
            JdbcClient jdbc,
            FilledSeatHistory filledSeatHistory) {
        this.bodies = bodies;
        this.rounds = rounds;
        this.initiatives = initiatives;
        this.people = people;
        this.steps = steps;
        this.guestsAndApologies = guestsAndApologies;
        this.titles = titles;
        this.sessionTexts = sessionTexts;
        this.phonedVotes = phonedVotes;
        this.jdbc = jdbc;
        this.filledSeatHistory = filledSeatHistory;
    }

    public MinutesSources of(Session session) {
        Map<UUID, Round> voted = session.agenda().stream()
                .map(AgendaPoint::round)
                .filter(Objects::nonNull)
                .map(rounds::get)
                .collect(Collectors.toMap(Round::id, Function.identity()));
        Map<UUID, Item> items = session.agenda().stream()
                .map(point -> rounds.item(point.item()))
                .collect(Collectors.toMap(Item::id, Function.identity(), (one, same) -> one));
        Map<UUID, List<SetCondition>> conditions =
                voted.values().stream().collect(Collectors.toMap(Round::id, this::conditions));
        Map<UUID, List<PhonedVote>> phoned =
                voted.values().stream().collect(Collectors.toMap(Round::id, phonedVotes::counted));
        Map<UUID, List<Step>> stepsByRound = voted.values().stream().collect(Collectors.toMap(Round::id, steps::of));
        return new MinutesSources(
                session,
                bodies.get(session.body()),
                items,
                voted,
                initiatives(items),
                stepsByRound,
                conditions,
                names(session, voted, conditions, phoned, stepsByRound),
                guestsAndApologies.guests(session.id()),
                guestsAndApologies.apologies(session.id()).stream()
                        .map(Apology::person)
                        .collect(Collectors.toSet()),
                approvals(items.keySet()),
                phoned,
                filledSeatHistory.of(session),
                titles,
                sessionTexts);
    }

    /** With the due dates that were voted, because the stored ones move with each extension. */
    private List<SetCondition> conditions(Round round) {
        Map<String, LocalDate> voted =
                round.conditions().stream().collect(Collectors.toMap(Condition::text, Condition::due));
        if (voted.isEmpty()) {
            return List.of();
        }
        return jdbc
                .sql("SELECT text, due, owner FROM council_condition WHERE round = ? ORDER BY due, text")
                .param(round.id())
                .query(SetCondition.class)
                .list()
                .stream()
                .map(it -> new SetCondition(it.text(), voted.getOrDefault(it.text(), it.due()), it.owner()))
                .toList();
    }

    private Set<UUID> approvals(Set<UUID> items) {
        return Set.copyOf(jdbc.sql("SELECT item FROM council_minutes_point WHERE item = ANY (?)")
                .param(items.toArray(UUID[]::new))
                .query(UUID.class)
                .list());
    }

    private Map<UUID, String> initiatives(Map<UUID, Item> items) {
        return initiatives
                .all(items.values().stream()
                        .map(Item::initiative)
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet()))
                .stream()
                .collect(Collectors.toMap(Initiative::id, Initiative::name));
    }

    private Map<UUID, String> names(
            Session session,
            Map<UUID, Round> voted,
            Map<UUID, List<SetCondition>> conditions,
            Map<UUID, List<PhonedVote>> phoned,
            Map<UUID, List<Step>> stepsByRound) {
        Set<UUID> ids = new HashSet<>(List.of(session.convenedBy(), session.secretary()));
        session.seats()
                .forEach(seat -> Stream.concat(
                                Stream.ofNullable(seat.holder()),
                                seat.attendancePeriods().stream().map(AttendancePeriod::person))
                        .forEach(ids::add));
        session.seats().stream()
                .flatMap(it -> it.attendancePeriods().stream())
                .flatMap(it -> Stream.ofNullable(it.represents()))
                .forEach(ids::add);
        session.officers().terms().forEach(it -> ids.add(it.person()));
        session.remarks().stream().flatMap(SessionRemark::people).forEach(ids::add);
        session.agenda().stream().flatMap(it -> it.hands().stream()).forEach(it -> ids.add(it.recordedBy()));
        voted.values().stream()
                .flatMap(it -> it.roll().stream())
                .flatMap(it -> Stream.concat(it.people(), Stream.ofNullable(it.voter())))
                .forEach(ids::add);
        stepsByRound.values().stream()
                .flatMap(List::stream)
                .filter(Step::objects)
                .flatMap(it -> Stream.ofNullable(it.by()))
                .forEach(ids::add);
        voted.values().forEach(round -> round.objections().forEach(it -> ids.add(it.person())));
        phoned.values().forEach(set -> set.forEach(it -> ids.add(it.writtenBy())));
        conditions.values().forEach(set -> set.forEach(it -> ids.add(it.owner())));
        return people.all(ids).values().stream().collect(Collectors.toMap(PersonView::id, PersonView::displayName));
    }
}
