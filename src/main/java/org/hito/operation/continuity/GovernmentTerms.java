package org.hito.operation.continuity;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.problem.BadInput;
import org.hito.platform.text.NameNormaliser;

/**
 * The terms of office of governments, parsed from a setting, which give the date on which each government ends. A term
 * applies to every initiative, or only to those in a named territory.
 */
final class GovernmentTerms {

    private static final String EVERYWHERE = "*";
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("d/M/uuuu").withResolverStyle(ResolverStyle.STRICT);
    private static final int MAX_YEARS = 20;

    /** @param years the length of a term */
    record Term(String territory, String government, LocalDate ends, int years) {

        /** @param typed whether a person entered it. The server setting also accepts empty parts and any length. */
        static Term parse(String line, boolean typed) {
            List<String> parts = Stream.of(line.split("\\|", -1))
                    .map(String::strip)
                    .collect(Collectors.toCollection(ArrayList::new));
            if (parts.size() == 3) {
                parts.add(0, EVERYWHERE);
            }
            try {
                if (parts.size() == 4 && !(typed && parts.contains(""))) {
                    String day = parts.get(2);
                    int years = Integer.parseInt(parts.get(3));
                    if (years >= 1 && (!typed || years <= MAX_YEARS)) {
                        return new Term(
                                parts.get(0),
                                parts.get(1),
                                day.contains("/") ? LocalDate.parse(day, DAY) : LocalDate.parse(day),
                                years);
                    }
                }
            } catch (NumberFormatException | DateTimeParseException malformed) {
                throw new BadInput("problem.government-term", line.strip());
            }
            throw new BadInput("problem.government-term", line.strip());
        }

        String line() {
            return (territory.equals(EVERYWHERE) ? "" : territory + " | ") + government + " | " + DAY.format(ends)
                    + " | " + years;
        }

        boolean in(String place) {
            return territory.equals(EVERYWHERE)
                    || (" " + NameNormaliser.of(place) + " ").contains(" " + NameNormaliser.of(territory) + " ");
        }

        LocalDate next(LocalDate today) {
            return Stream.iterate(ends, it -> it.plusYears(years))
                    .dropWhile(it -> it.isBefore(today))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private final List<Term> terms;

    /** @param text terms separated by line breaks or semicolons */
    GovernmentTerms(String text) {
        this(text, false);
    }

    /** Also rejects what is probably a typing mistake. */
    static GovernmentTerms typed(String text) {
        return new GovernmentTerms(text, true);
    }

    private GovernmentTerms(String text, boolean typed) {
        this.terms = Stream.of(text.split("[;\\r\\n]"))
                .filter(it -> !it.isBlank())
                .map(it -> Term.parse(it, typed))
                .toList();
    }

    List<Term> in(String territory) {
        return terms.stream().filter(it -> it.in(territory)).toList();
    }

    String text() {
        return terms.stream().map(Term::line).collect(Collectors.joining("\n"));
    }
}
