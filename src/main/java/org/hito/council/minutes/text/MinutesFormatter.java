package org.hito.council.minutes.text;

import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.council.minutes.MinutesText.Fact;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.council.minutes.MinutesText.Table;
import org.hito.council.rule.RuleMessage;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/** Formats the sentences, names, dates and times of minutes in one language and in the community's time zone. */
public record MinutesFormatter(
        MessageSource texts, Locale locale, CommunityCalendar calendar, Map<UUID, String> names) {

    private static final DateTimeFormatter HOUR = DateTimeFormatter.ofPattern("HH:mm");
    private static final Pattern I_SOUND = Pattern.compile("(?iu)h?[ií](?![aeo])");

    public String message(String key, Object... args) {
        return texts.getMessage("council.minutes." + key, args, locale);
    }

    public String constant(Enum<?> constant) {
        return texts.getMessage(constant.getDeclaringClass().getSimpleName() + "." + constant.name(), null, locale);
    }

    List<String> reasons(List<RuleMessage> reasons) {
        return reasons.stream().map(it -> it.in(texts, locale)).toList();
    }

    /** "22 de noviembre de 2026" */
    String day(LocalDate day) {
        return DateTimeFormatter.ofLocalizedDate(FormatStyle.LONG)
                .withLocale(locale)
                .format(day);
    }

    String day(Instant at) {
        return day(calendar.dayOf(at));
    }

    String hour(Instant at) {
        return HOUR.format(calendar.at(at));
    }

    public String moment(Instant at) {
        return message("moment", day(at), hour(at));
    }

    public String name(@Nullable UUID person) {
        return person == null ? message("nobody") : names.getOrDefault(person, message("nobody"));
    }

    /** Collapses typed text to one line, for use inside a sentence. */
    public static String line(String written) {
        return written.strip().replaceAll("\\s*\\R\\s*", " ");
    }

    /** Typed text on one line, ending in a punctuation mark. */
    static String sentence(String written) {
        String line = line(written);
        return line.isEmpty() || ".!?…:".indexOf(line.charAt(line.length() - 1)) >= 0 ? line : line + ".";
    }

    /** Puts typed text in quotation marks, as the end of a sentence. */
    String quote(String written) {
        return message("quote", line(written).replaceFirst("(?<!\\.)\\.$", ""));
    }

    /** Spells out numbers up to twenty, as is usual in both languages. */
    String spelled(int number) {
        List<String> words = List.of(message("numbers").split(",", -1));
        return number < words.size() ? words.get(number) : Integer.toString(number);
    }

    /** Passes each number to the message twice: as a number to choose the plural, and then in words. */
    String count(String key, int... numbers) {
        return message(
                key,
                IntStream.of(numbers)
                        .boxed()
                        .flatMap(it -> Stream.<Object>of(it, spelled(it)))
                        .toArray());
    }

    /** "Ana, Luis y Eva", but "Ana e Inés". */
    public String list(List<String> items) {
        if (items.size() < 2) {
            return String.join("", items);
        }
        String last = items.getLast();
        return message(
                I_SOUND.matcher(last).lookingAt() ? "and.before-i" : "and",
                String.join(", ", items.subList(0, items.size() - 1)),
                last);
    }

    public Fact fact(String label, String value) {
        return new Fact(message("fact." + label), value);
    }

    public Part section(String heading, List<String> sentences) {
        return new Part(2, message(heading), List.of(), sentences, null);
    }

    /** Creates a subsection of an agenda item from sentences. */
    Part part(String heading, List<String> sentences) {
        return new Part(3, message(heading), List.of(), sentences, null);
    }

    Table table(List<List<String>> rows, String... columns) {
        return new Table(Stream.of(columns).map(it -> message("column." + it)).toList(), rows);
    }
}
