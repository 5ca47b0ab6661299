package org.hito.briefing.slides;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.briefing.brief.Brief;
import org.hito.briefing.brief.BriefTexts;
import org.hito.briefing.brief.Briefs;
import org.hito.briefing.slides.Slide.Part;
import org.hito.briefing.slides.Slide.Style;
import org.hito.council.item.FrozenText;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.roll.EligibleOptions;
import org.hito.council.rule.Choice;
import org.hito.council.session.AgendaPoint;
import org.hito.initiative.Initiatives;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Presents a matter as a plain member of its council may read it. Callers check that their user may see it at all. */
@Component
public class MatterSlides {

    /**
     * @param asked the question, with the options of a choice
     * @param opening the slides of the title and the question
     */
    record Presentation(List<Part> asked, List<Slide> opening, List<Slide> details) {

        List<Slide> slides() {
            return Stream.concat(opening.stream(), details.stream()).toList();
        }
    }

    /** In characters. A longer question is set as ordinary text. */
    private static final int LONGEST_LEAD = 360;

    private static final Pattern BULLET = Pattern.compile("[•*–-] ");

    private final RoundList rounds;
    private final PlainMember member;
    private final Briefs briefs;
    private final BriefSlides briefSlides;
    private final EligibleOptions options;
    private final Initiatives initiatives;
    private final ItemTitles titles;
    private final BriefTexts texts;

    MatterSlides(
            RoundList rounds,
            PlainMember member,
            Briefs briefs,
            BriefSlides briefSlides,
            EligibleOptions options,
            Initiatives initiatives,
            ItemTitles titles,
            BriefTexts texts) {
        this.rounds = rounds;
        this.member = member;
        this.briefs = briefs;
        this.briefSlides = briefSlides;
        this.options = options;
        this.initiatives = initiatives;
        this.titles = titles;
        this.texts = texts;
    }

    public Deck of(Item item) {
        return new Deck(
                item.id().toString(),
                titles.say(item.title()),
                "",
                present(item, null).slides(),
                0,
                false);
    }

    /** @param point null outside a session */
    Presentation present(Item item, @Nullable AgendaPoint point) {
        boolean heard = point != null && point.heard();
        Optional<Brief> brief = heard ? Optional.empty() : member.read(item, () -> briefs.of(item.id()));
        Optional<Round> round = rounds.last(item.id());
        // A session's page shows every member the text of any matter but a milestone.
        Question question = brief.isEmpty() && item.kind() == ItemKind.MILESTONE
                ? Question.UNREADABLE
                : Question.of(
                        item,
                        titles.sayAll(FrozenText.lines(round.map(Round::text).orElse(item.text()))),
                        texts);
        boolean concise = String.join("", question.asked()).length() <= LONGEST_LEAD;
        List<Part> asked = new ArrayList<>(paragraphs(question.asked(), concise ? Style.LEAD : Style.TEXT));
        asked.addAll(options(item, round.filter(Round::open)));
        String heading = texts.get(heard ? "slides.summary" : "council.round.asked");
        SlideBuilder opening = concise && item.choice() == null
                ? cover(item, point).flow(heading, asked)
                : cover(item, point).end().section(heading, asked);
        SlideBuilder details = new SlideBuilder(texts)
                .section(texts.get("slides.summary"), paragraphs(question.summary(), Style.TEXT));
        brief.ifPresent(it -> briefSlides.add(details, it));
        return new Presentation(asked, opening.build(), details.build());
    }

    private SlideBuilder cover(Item item, @Nullable AgendaPoint point) {
        String title = titles.say(item.title());
        List<String> byline = new ArrayList<>();
        Optional.ofNullable(item.initiative())
                .map(it -> initiatives.get(it).name())
                .filter(it -> !title.contains(it))
                .ifPresent(byline::add);
        Optional.ofNullable(point)
                .map(it -> it.slot().presenter())
                .ifPresent(it -> byline.add(texts.get("council.agenda.presents", it)));
        List<Part> parts = new ArrayList<>(List.of(Style.TITLE.of(title)));
        if (!byline.isEmpty()) {
            parts.add(Style.LABEL.of(String.join(" · ", byline)));
        }
        parts.add(Style.SPACE.of(""));
        return new SlideBuilder(texts).cover().flow(title, parts);
    }

    private List<Part> options(Item item, Optional<Round> open) {
        Choice choice = item.choice();
        if (choice == null) {
            return List.of();
        }
        List<Integer> withdrawn = open.map(Round::withdrawnOptions).orElseGet(() -> options.ineligible(item));
        List<Part> parts = new ArrayList<>();
        Optional.ofNullable(choice.sum()).ifPresent(it -> parts.add(Style.TEXT.of(texts.get("slides.sum", it))));
        for (int number = 1; number <= choice.options().size(); number++) {
            Choice.Option option = choice.option(number);
            if (!withdrawn.contains(number)) {
                String name = option.amount() == null
                        ? option.name()
                        : texts.get("council.priorities.option", option.name(), option.amount());
                parts.add(Style.ITEM.of(
                        option.note() == null || option.note().isBlank() ? name : name + ": " + option.note()));
            }
        }
        return parts;
    }

    private static List<Part> paragraphs(List<String> lines, Style style) {
        return lines.stream()
                .map(it -> BULLET.matcher(it).lookingAt() ? Style.ITEM.of(it.substring(2)) : style.of(it))
                .toList();
    }
}
