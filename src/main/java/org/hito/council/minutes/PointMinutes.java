package org.hito.council.minutes;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.item.FrozenText;
import org.hito.council.item.Item;
import org.hito.council.minutes.MinutesText.Fact;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.council.minutes.MinutesText.Table;
import org.hito.council.minutes.SessionSources.Step;
import org.hito.council.round.EndedBy;
import org.hito.council.round.RecusalClaim;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.rule.ChoiceCount;
import org.hito.council.rule.Outcome;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AgendaStatus;
import org.jspecify.annotations.Nullable;

/** Writes what became of one point of the agenda: the question, its resolution with quorum and votes, and in an annex how it came about. */
final class PointMinutes {

    private static final int SHORT_QUESTION = 3;

    private final SessionSources sources;
    private final AgendaPoint point;
    private final Item item;
    private final @Nullable Round round;
    private final Wording words;

    PointMinutes(SessionSources sources, AgendaPoint point, Wording words) {
        this.sources = sources;
        this.point = point;
        this.item = Objects.requireNonNull(sources.items().get(point.item()));
        this.round = point.round() == null ? null : sources.rounds().get(point.round());
        this.words = words;
    }

    /** What came of a point in a word or two. */
    static String result(AgendaPoint point, SessionSources sources, Wording words) {
        if (point.heard() && point.status() == AgendaStatus.DECIDED) {
            return words.say("heard");
        }
        Round round = point.round() == null ? null : sources.rounds().get(point.round());
        Outcome outcome = round == null ? null : round.end().outcome();
        if (round == null || outcome == null) {
            return words.constant(point.status() == AgendaStatus.DECIDED ? AgendaStatus.LEFT_OUT : point.status());
        }
        ChoiceCount choice = round.choice();
        if (choice == null) {
            return words.constant(outcome);
        }
        return choice.chosen().isEmpty() ? words.say("nothing-chosen") : String.join("; ", choice.chosen());
    }

    private String title() {
        return Wording.line(sources.titles().say(point.title(), words.locale()));
    }

    /** What was asked, and what became of it. */
    List<Part> write() {
        return List.of(
                new Part(
                        2,
                        words.say("point", SessionMinutes.number(point.number()), title()),
                        List.of(),
                        Stream.concat(Stream.of(about()), question()).toList(),
                        null),
                new Part(3, words.say("resolution"), List.of(), decided(), round == null ? null : conditions(round)));
    }

    /** A short question as it was asked; a long one stands in the annex. */
    private Stream<String> question() {
        List<String> lines = asked();
        if (lines.size() <= SHORT_QUESTION) {
            return lines.stream();
        }
        return round == null ? Stream.empty() : Stream.of(words.say("asked.in-annex"));
    }

    private List<String> asked() {
        return FrozenText.lines(sources.titles().say(item.text(), words.locale())).stream()
                .map(String::strip)
                .toList();
    }

    /** How it was voted on, seat by seat and moment by moment. */
    List<Part> annex() {
        if (round == null) {
            return List.of();
        }
        List<Part> parts = new ArrayList<>();
        parts.add(new Part(
                2,
                words.say("annex.point", SessionMinutes.number(point.number()), title()),
                facts(round),
                List.of(),
                null));
        if (asked().size() > SHORT_QUESTION) {
            parts.add(words.part("asked", asked()));
        }
        if (voted(round)) {
            parts.add(new PointVotes(sources, point, words).counted(round));
        }
        new PointVotes(sources, point, words).hands(round).ifPresent(parts::add);
        if (voted(round)) {
            steps(round).ifPresent(parts::add);
        }
        return parts;
    }

    private boolean voted(Round asked) {
        return point.status() == AgendaStatus.DECIDED || asked.tally().cast() > 0;
    }

    private @Nullable String guests() {
        List<String> came = sources.guests().stream()
                .filter(it -> it.item().equals(point.item()))
                .map(it -> Wording.line(it.name()))
                .toList();
        return came.isEmpty() ? null : words.say("about.guests", String.join("; ", came));
    }

    /** "Hito · Iniciativa de la moda · presentación 2 · se benefician: Entidad 3" */
    private String about() {
        String initiative =
                item.initiative() == null ? null : sources.initiatives().get(item.initiative());
        return Stream.of(
                        sources.kind(point, words),
                        initiative,
                        item.submission() > 1
                                ? words.say("about.submission", SessionMinutes.number(item.submission()))
                                : null,
                        item.parties().isEmpty() ? null : words.say("about.parties", String.join("; ", item.parties())),
                        point.slot().presenter() == null
                                ? null
                                : words.say(
                                        "about.presenter",
                                        Wording.line(point.slot().presenter())),
                        guests())
                .filter(Objects::nonNull)
                .collect(Collectors.joining(" · "));
    }

    /** The resolution first, then the quorum at its moment, who voted how, and who could not. */
    private List<String> decided() {
        if (round == null) {
            return new PointQuorum(sources, point, item, words).say();
        }
        List<String> lines = new ArrayList<>();
        lines.add(String.join(" ", resolution(round)));
        lines.add(String.join(" ", new PointQuorum(sources, point, item, words).say()));
        if (voted(round)) {
            lines.add(new PointVotes(sources, point, words).inWords(round));
        }
        lines.addAll(objections(round));
        lines.addAll(recusals(round));
        return lines;
    }

    /** Who did not want the point to be carried without a vote, and when. */
    private List<String> objections(Round asked) {
        return sources.steps().getOrDefault(asked.id(), List.of()).stream()
                .filter(Step::objects)
                .map(it -> words.say(
                        "objected", words.hour(it.at()), words.name(it.by()), Objects.toString(it.institution(), "")))
                .toList();
    }

    private List<Fact> facts(Round asked) {
        List<Fact> facts = new ArrayList<>();
        facts.add(fact(
                "round",
                words.say(
                        "round.rule",
                        SessionMinutes.number(asked.number()),
                        SessionMinutes.number(asked.ruleVersion()))));
        if (asked.isSecondCall() != sources.session().secondCall()) {
            facts.add(fact("call", words.say(asked.isSecondCall() ? "call.second" : "call.first")));
        }
        facts.add(fact("opened", words.hour(asked.openedAt())));
        if (asked.end().at() != null) {
            facts.add(fact("closed", words.hour(asked.end().at())));
        }
        return facts;
    }

    /** Seats that did not vote for a conflict of interest, and claims that others made, upheld or not. */
    private List<String> recusals(Round voted) {
        return voted.roll().stream()
                .flatMap(seat -> Stream.concat(
                        Stream.ofNullable(seat.recusal()).map(it -> recusal(seat, it)),
                        seat.claims().stream().map(claim -> claim(seat, claim))))
                .toList();
    }

    private String recusal(RollSeat seat, RollSeat.Recusal recusal) {
        String withdrawn = !seat.hasCast() ? "" : " " + words.say("recusal.withdrawn");
        return words.say(
                        "recusal",
                        seat.institution(),
                        words.name(seat.holder()),
                        words.constant(recusal.kind()),
                        grounds(recusal.grounds()))
                + withdrawn;
    }

    private String claim(RollSeat seat, RecusalClaim claim) {
        String made =
                words.say("claim", words.name(claim.claimedBy()), seat.institution(), Wording.line(claim.grounds()));
        RecusalClaim.Ruling ruling = claim.ruling();
        return made
                + " "
                + (ruling == null
                        ? words.say("claim.pending")
                        : words.say(
                                ruling.upheld() ? "claim.upheld" : "claim.dismissed",
                                words.name(ruling.by()),
                                Wording.line(ruling.reasons())));
    }

    /** What the page said was still possible, from the opening to the last ballot. */
    private Optional<Part> steps(Round voted) {
        List<List<String>> rows = sources.steps().getOrDefault(voted.id(), List.of()).stream()
                .map(it -> List.of(
                        words.say(
                                "step." + it.what(),
                                words.hour(it.at()),
                                it.institution() == null ? "" : it.institution()),
                        String.join(" ", words.reasons(it.possible()))))
                .toList();
        return rows.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Part(3, words.say("steps"), List.of(), List.of(), words.table(rows, "moment", "possible")));
    }

    private List<String> resolution(Round voted) {
        List<String> lines = new ArrayList<>(words.reasons(voted.sentences()));
        chairs(voted).ifPresent(lines::add);
        if (voted.end().by() != null) {
            boolean allVoted = voted.secret() && voted.end().by() == EndedBy.SETTLED;
            lines.add((allVoted
                            ? words.say("secret.all-voted")
                            : words.constant(voted.end().by())) + ".");
        }
        if (voted.end().grounds() != null) {
            lines.add(grounds(voted.end().grounds()));
        }
        return lines;
    }

    /** From when whoever was elected to the chair is in it. */
    private Optional<String> chairs(Round voted) {
        ChoiceCount choice = voted.choice();
        Instant decided = voted.end().at();
        return choice == null || decided == null
                ? Optional.empty()
                : choice.chair(words.calendar().dayOf(decided))
                        .map(it -> words.say("chairs-from", it.name(), words.day(it.from())));
    }

    private @Nullable Table conditions(Round voted) {
        List<List<String>> rows = sources.conditions().getOrDefault(voted.id(), List.of()).stream()
                .map(it -> List.of(Wording.line(it.text()), words.name(it.owner()), words.day(it.due())))
                .toList();
        return rows.isEmpty() ? null : words.table(rows, "condition", "owner", "due");
    }

    private String grounds(@Nullable String grounds) {
        return grounds == null ? words.say("no-grounds") : words.say("grounds", Wording.line(grounds));
    }

    private Fact fact(String label, String value) {
        return new Fact(words.say("fact." + label), value);
    }
}
