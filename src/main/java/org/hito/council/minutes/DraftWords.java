package org.hito.council.minutes;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.council.minutes.MinutesText.Table;
import org.springframework.context.MessageSource;

/** What is said around the words of chair and secretary, in one language. */
record DraftWords(MessageSource texts, Locale language, Map<UUID, String> names) {

    private static final Locale OF_RECORD = Locale.forLanguageTag("es");

    String say(String key, Object... args) {
        return texts.getMessage("council.draft." + key, args, language);
    }

    String heading(int number, String title) {
        return texts.getMessage("council.minutes.point", new Object[] {Integer.toString(number), title}, language);
    }

    /** The proposed title is said in each language, another one stands as it was typed. */
    String beside(String title) {
        return title.equals(texts.getMessage("council.draft.beside", null, OF_RECORD)) ? say("beside") : title;
    }

    String name(UUID person) {
        return names.getOrDefault(person, "");
    }

    /** What was agreed to be done, by whom and until when. */
    Part agreed(List<AgreedTask> tasks, int point) {
        return new Part(
                3,
                say("agreed"),
                List.of(),
                List.of(),
                new Table(
                        Stream.of("agreed.what", "agreed.who", "agreed.until")
                                .map(this::say)
                                .toList(),
                        tasks.stream().map(AgreedTask::what).map(this::row).toList()),
                point);
    }

    private List<String> row(Agreed it) {
        return List.of(
                it.text().strip().replaceAll("\\s*\\R\\s*", " "),
                it.person() == null ? Objects.requireNonNullElse(it.name(), "") : name(it.person()),
                day(it.until()));
    }

    private String day(LocalDate day) {
        return DateTimeFormatter.ofLocalizedDate(FormatStyle.LONG)
                .withLocale(language)
                .format(day);
    }
}
