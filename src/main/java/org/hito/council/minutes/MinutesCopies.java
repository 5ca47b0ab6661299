package org.hito.council.minutes;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.hito.council.minutes.MinutesAccess.Point;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.council.minutes.MinutesText.Table;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/** Makes the copy of minutes for a member with a conflict of interest. Of that point, it has only the title and the outcome. */
@Component
public class MinutesCopies {

    /** The column of the table of conditions and action items that has the point's number. */
    public static final int POINT_COLUMN = 2;

    private final MinutesAccess access;
    private final RoundList rounds;
    private final MessageSource texts;

    MinutesCopies(MinutesAccess access, RoundList rounds, MessageSource texts) {
        this.access = access;
        this.rounds = rounds;
        this.texts = texts;
    }

    /** The text as the current user may read it. */
    public MinutesText text(Minutes minutes, String language) {
        return text(minutes, language, access.hiddenPoints(minutes));
    }

    /** @param hidden the numbers of the points to reduce */
    public MinutesText text(Minutes minutes, String language, Set<Integer> hidden) {
        MinutesText text = minutes.in(language);
        if (hidden.isEmpty()) {
            return text;
        }
        Locale locale = Locale.forLanguageTag(language);
        List<Point> points = access.points(minutes);
        List<Part> parts = new ArrayList<>();
        // Parts that name no point cannot be told apart, so only the header is kept of such a text.
        boolean numbered = text.parts().stream().anyMatch(it -> it.point() != null);
        for (Part part : numbered ? text.parts() : text.parts().subList(0, 1)) {
            Integer number = part.point();
            if (number == null && isStatements(part, locale)) {
                String note = texts.getMessage("council.minutes.extract.statements", null, locale);
                parts.add(new Part(2, part.heading(), List.of(), List.of(note), null));
            } else if (number == null || !hidden.contains(number)) {
                parts.addAll(withoutRowsOf(hidden, part));
            } else if (part.level() == 2) {
                Stream<String> outcome = points.stream()
                        .filter(it -> it.number() == number)
                        .flatMap(it -> Stream.ofNullable(it.round()))
                        .map(it -> outcome(rounds.get(it), locale));
                parts.add(reduced(part, outcome, locale));
            }
        }
        return new MinutesText(
                texts.getMessage("council.minutes.extract.title", new Object[] {text.title()}, locale),
                text.body(),
                parts,
                annex(text, points.stream().filter(it -> it.round() != null).toList(), hidden, locale));
    }

    /** A statement for the record can be about any point. */
    private boolean isStatements(Part part, Locale locale) {
        return texts.getMessage("council.minutes.remarks", null, locale).equals(part.heading());
    }

    /** Each vote begins with a heading of level 2. The rules follow the last vote. */
    private List<Part> annex(MinutesText text, List<Point> voted, Set<Integer> hidden, Locale locale) {
        List<Part> annex = new ArrayList<>();
        int vote = -1;
        for (Part part : text.annex()) {
            vote += part.level() == 2 ? 1 : 0;
            if (vote < 0
                    || vote >= voted.size()
                    || !hidden.contains(voted.get(vote).number())) {
                annex.add(part);
            } else if (part.level() == 2) {
                annex.add(reduced(part, Stream.empty(), locale));
            }
        }
        return annex;
    }

    private Part reduced(Part part, Stream<String> outcome, Locale locale) {
        Stream<String> note = Stream.of(texts.getMessage("council.minutes.extract.recused", null, locale));
        return new Part(
                2, part.heading(), List.of(), Stream.concat(outcome, note).toList(), null, part.point());
    }

    private String outcome(Round round, Locale locale) {
        List<String> chosen = round.chosen();
        Round.End end = round.end();
        String outcome = chosen == null || chosen.isEmpty()
                ? texts.getMessage(end.outcome() == null ? end.label() : "status." + end.outcome(), null, locale)
                : String.join(", ", chosen);
        return texts.getMessage("council.minutes.extract.outcome", new Object[] {outcome}, locale);
    }

    private static List<Part> withoutRowsOf(Set<Integer> hidden, Part part) {
        Table table = part.table();
        if (table == null || part.section() != MinutesText.Section.FOLLOW_UP) {
            return List.of(part);
        }
        List<String> numbers = hidden.stream().map(String::valueOf).toList();
        List<List<String>> rows = table.rows().stream()
                .filter(it -> !numbers.contains(it.get(POINT_COLUMN)))
                .toList();
        return rows.isEmpty()
                ? List.of()
                : List.of(new Part(
                        2,
                        part.heading(),
                        List.of(),
                        List.of(),
                        new Table(table.columns(), rows),
                        null,
                        part.section()));
    }
}
