package org.hito.council.minutes.text;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.hito.council.minutes.MinutesText.Fact;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.council.round.EndedBy;
import org.hito.council.round.Round;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AgendaStatus;

/** Writes the annex of the minutes: each vote seat by seat and step by step, and the rules that applied. */
public record VotingLog(MinutesSources sources, MinutesFormatter words) {

    /** The list of annexes in the minutes. */
    public Part listing() {
        return words.section(
                "annexes", List.of(words.message(sources.rounds().isEmpty() ? "annexes.none" : "annexes.log")));
    }

    public List<Part> write() {
        List<Part> parts = new ArrayList<>();
        for (AgendaPoint point : sources.session().agenda()) {
            sources.round(point).ifPresent(it -> parts.addAll(vote(point, it)));
        }
        sources.votes().map(this::rule).distinct().forEach(parts::add);
        return parts;
    }

    private List<Part> vote(AgendaPoint point, Round round) {
        List<Part> parts = new ArrayList<>();
        parts.add(new Part(
                2,
                words.message("annex.point", SessionMinutes.number(point.number()), sources.title(point, words)),
                facts(round),
                List.of(),
                null));
        List<String> question = sources.question(round.item(), words);
        if (question.size() > PointMinutes.SUMMARY_LINES) {
            parts.add(words.part("asked", question));
        }
        if (!round.secrecy().ballotsAreShown()) {
            parts.add(words.part("votes", List.of(words.message("votes.undecided"))));
            return parts;
        }
        PointVotes votes = new PointVotes(sources, point, words);
        boolean voted = point.status() == AgendaStatus.DECIDED || round.tally().cast() > 0;
        if (voted) {
            parts.add(votes.counted(round));
        }
        votes.hands(round).ifPresent(parts::add);
        if (voted) {
            steps(round).ifPresent(parts::add);
        }
        return parts;
    }

    private List<Fact> facts(Round round) {
        List<Fact> facts = new ArrayList<>();
        facts.add(words.fact(
                "round",
                words.message(
                        "round.rule",
                        SessionMinutes.number(round.number()),
                        SessionMinutes.number(round.ruleVersion()))));
        facts.add(words.fact("call", words.message(round.isSecondCall() ? "call.second" : "call.first")));
        facts.add(words.fact("opened", time(round.openedAt())));
        if (round.end().at() != null) {
            facts.add(words.fact("closed", time(round.end().at())));
        }
        EndedBy by = round.end().by();
        if (by != null && round.end().outcome() != null) {
            facts.add(words.fact(
                    "ended-by",
                    round.secret() && by == EndedBy.SETTLED ? words.message("secret.all-voted") : words.constant(by)));
        }
        return facts;
    }

    private Optional<Part> steps(Round round) {
        List<List<String>> rows = sources.steps().getOrDefault(round.id(), List.of()).stream()
                .map(it -> List.of(
                        words.message("step." + it.what(), time(it.at()), Objects.toString(it.institution(), "")),
                        String.join(" ", words.reasons(it.possible()))))
                .toList();
        return rows.isEmpty()
                ? Optional.empty()
                : Optional.of(new Part(
                        3, words.message("steps"), List.of(), List.of(), words.table(rows, "moment", "possible")));
    }

    private Part rule(Round round) {
        return new Part(
                2,
                words.message("rule", SessionMinutes.number(round.ruleVersion())),
                List.of(),
                words.reasons(round.rule().inWords()),
                null);
    }

    /** A written vote lasts several days. */
    private String time(Instant at) {
        return sources.written() ? words.moment(at) : words.hour(at);
    }
}
