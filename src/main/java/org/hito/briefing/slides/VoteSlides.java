package org.hito.briefing.slides;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.briefing.brief.Brief.Bar;
import org.hito.briefing.brief.BriefTexts;
import org.hito.briefing.slides.Slide.Part;
import org.hito.briefing.slides.Slide.Style;
import org.hito.council.round.Condition;
import org.hito.council.round.Round;
import org.hito.council.rule.ChoiceCount;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.RuleMessage;
import org.hito.council.rule.Vote;
import org.hito.platform.i18n.DateFormatter;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Shows a session's vote and its result. It names no voter, and shows no count that the round's rule withholds. */
@Component
class VoteSlides {

    private final BriefTexts texts;
    private final MessageSource messages;
    private final DateFormatter dates;

    VoteSlides(BriefTexts texts, MessageSource messages, DateFormatter dates) {
        this.texts = texts;
        this.messages = messages;
        this.dates = dates;
    }

    /** The seats that have voted, of those that have or still can in the room. */
    String progress(Round round) {
        int cast = round.tally().cast();
        return texts.get("slides.voted", cast, cast + round.silentSeats().size());
    }

    List<Slide> open(Round round, List<Part> asked) {
        int cast = round.tally().cast();
        boolean counted = cast > 0 && !round.secrecy().countIsSealed();
        List<Part> parts = new ArrayList<>(List.of(
                Style.HERO.of(progress(round)),
                SlidePictures.seats(cast, cast + round.silentSeats().size(), progress(round))));
        if (round.secret()) {
            parts.add(Style.NOTE.of(texts.get("council.secret.open")));
        } else if (counted && round.choice() == null) {
            parts.add(Style.LABEL.of(Arrays.stream(Vote.values())
                    .filter(it -> round.tally().count(it) > 0)
                    .map(it -> texts.get("Vote." + it) + ": " + round.tally().count(it))
                    .collect(Collectors.joining(" · "))));
        }
        Optional.ofNullable(round.consentUntil())
                .ifPresent(it -> parts.add(Style.LABEL.of(texts.get("council.consent.until", dates.time(it)))));
        parts.add(Style.SPACE.of(""));
        parts.addAll(asked);
        SlideBuilder slides = new SlideBuilder(texts).flow(texts.get("council.round.asked"), parts);
        if (counted) {
            slides.section(texts.get("slides.count"), round.choice() == null ? List.of() : count(round))
                    .section(texts.get("council.proposed.title"), conditions(round.proposedConditions()));
        }
        return slides.build();
    }

    List<Slide> result(Round round, String title, String badge) {
        Outcome outcome = round.end().outcome();
        boolean plain = outcome != null && round.choice() == null;
        List<Part> parts = new ArrayList<>(List.of(Style.HERO.of(texts.get("status."
                + (plain ? Objects.requireNonNull(outcome).badge(round.item().aboutRequest()) : badge)))));
        parts.add(Style.LEAD.of(title, 2));
        parts.add(Style.SPACE.of(""));
        List<RuleMessage> sentences =
                round.explanation().forReader(round.secrecy().countIsSealed());
        // The bars replace the last sentence of a decision, which lists the same counts.
        sentences
                .subList(0, plain ? 0 : sentences.size() - (outcome == null ? 0 : 1))
                .forEach(it -> parts.add(Style.TEXT.of(it.in(messages, LocaleContextHolder.getLocale()))));
        if (outcome != null) {
            parts.addAll(count(round));
        }
        return new SlideBuilder(texts)
                .flow(texts.get("slides.count"), parts)
                .section(texts.get("slides.conditions"), conditions(round.conditions()))
                .build();
    }

    private List<Part> count(Round round) {
        ChoiceCount choice = round.choice();
        List<Bar> bars = new ArrayList<>();
        if (choice != null) {
            IntStream.rangeClosed(1, choice.choice().options().size())
                    .filter(it -> !choice.withdrawn().contains(it))
                    .mapToObj(it -> bar(
                            choice.choice().option(it).name(),
                            choice.result().votes().get(it - 1)))
                    .sorted(Comparator.comparingDouble(it -> -it.value()))
                    .forEach(bars::add);
        }
        Stream.of(choice == null ? Vote.values() : new Vote[] {Vote.ABSTAIN})
                .filter(it -> round.tally().count(it) > 0)
                .forEach(it ->
                        bars.add(bar(texts.get("Vote." + it), round.tally().count(it))));
        return SlidePictures.bars(
                bars, round.tally().cast(), Set.of(texts.get("Vote." + Vote.RETURN), texts.get("Vote." + Vote.REJECT)));
    }

    private static Bar bar(String label, int votes) {
        return new Bar(label, votes, String.valueOf(votes));
    }

    /** Sorted by text, because seat order would name their authors. */
    private List<Part> conditions(List<Condition> conditions) {
        return conditions.stream()
                .sorted(Comparator.comparing(Condition::text))
                .map(it -> Style.ITEM.of(it.text() + " · " + texts.get("council.round.due", texts.day(it.due()))))
                .toList();
    }
}
