package org.hito.council.item;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.platform.text.SearchPatterns;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Translates the generated parts of the titles and texts of council matters (questions put to a vote) into the user's
 * language. Titles are stored as they were submitted. Templates use it as {@code @itemTitles}.
 */
@Component
public class ItemTitles {

    private static final String COLON = ": ";
    private static final List<Locale> KEPT = List.of(Locale.forLanguageTag("es"), Locale.ENGLISH);

    private final List<TitleTemplates> titleTemplates;

    /** A cache; the templates do not change at runtime. */
    private final Map<Locale, Templates> templatesByLocale = new ConcurrentHashMap<>();

    /** All modules' title and line templates in one language. */
    private record Templates(
            List<TextTemplate> frames,
            List<String> beginnings,
            List<String> earlierBeginnings,
            List<TextTemplate> lines) {}

    ItemTitles(List<TitleTemplates> titleTemplates) {
        this.titleTemplates = titleTemplates;
    }

    public String say(String title) {
        return say(title, LocaleContextHolder.getLocale());
    }

    /** Translates the lines of a matter's text. */
    public List<String> sayAll(List<String> lines) {
        return lines.stream().map(this::line).toList();
    }

    /** Translates a whole text, line by line. */
    public String sayText(String text) {
        return String.join("\n", sayAll(text.lines().toList()));
    }

    private String line(String line) {
        if (line.startsWith(FrozenText.BULLET)) {
            return FrozenText.BULLET + line(line.substring(FrozenText.BULLET.length()));
        }
        Locale language = LocaleContextHolder.getLocale();
        for (Locale kept : KEPT) {
            String translated = TextTemplate.translate(
                    line, templates(kept).lines(), () -> templates(language).lines());
            if (translated != null) {
                return translated;
            }
        }
        return say(line, language);
    }

    /** Translates a title into the given language; minutes are written in both languages regardless of the user. */
    public String say(String title, Locale language) {
        for (Locale kept : KEPT) {
            String translated = TextTemplate.translate(
                    title, templates(kept).frames(), () -> templates(language).frames());
            if (translated != null) {
                return translated;
            }
            for (List<String> beginnings :
                    List.of(templates(kept).beginnings(), templates(kept).earlierBeginnings())) {
                for (int i = 0; i < beginnings.size(); i++) {
                    if (title.startsWith(beginnings.get(i))) {
                        return templates(language).beginnings().get(i)
                                + title.substring(beginnings.get(i).length());
                    }
                    if (title.equals(withoutColon(beginnings.get(i)))) {
                        return withoutColon(templates(language).beginnings().get(i));
                    }
                }
            }
        }
        return title;
    }

    /** Strips the colon from a prefix, which is used alone where the page already names the subject. */
    private static String withoutColon(String beginning) {
        return beginning.endsWith(COLON) ? beginning.substring(0, beginning.length() - COLON.length()) : beginning;
    }

    /**
     * For searching: returns the stored variants, in any language, of the generated texts in which the user would see this
     * word. Placeholders are as in {@link TitleTemplates#nameTemplates}.
     *
     * @param word in lower case and without accents
     */
    public List<String> storedVariants(String word, Locale language) {
        Templates read = templates(language);
        return KEPT.stream()
                .map(this::templates)
                .flatMap(kept -> Stream.concat(
                        Stream.of(kept.beginnings(), kept.earlierBeginnings())
                                .flatMap(it -> having(word, read.beginnings(), it))
                                .map(ItemTitles::withoutColon),
                        having(word, texts(read.frames()), texts(kept.frames()))))
                .distinct()
                .toList();
    }

    private static Stream<String> having(String word, List<String> read, List<String> kept) {
        return IntStream.range(0, read.size())
                .filter(it -> SearchPatterns.plainFullText(read.get(it)).contains(word))
                .mapToObj(kept::get);
    }

    private static List<String> texts(List<TextTemplate> frames) {
        return frames.stream().map(TextTemplate::text).toList();
    }

    private Templates templates(Locale language) {
        return templatesByLocale.computeIfAbsent(
                language,
                it -> new Templates(
                        titleTemplates.stream()
                                .flatMap(titles -> titles.nameTemplates(it).stream())
                                .map(TextTemplate::aroundReferences)
                                .toList(),
                        titleTemplates.stream()
                                .flatMap(titles -> titles.prefixes(it).stream())
                                .toList(),
                        titleTemplates.stream()
                                .flatMap(titles -> titles.earlierPrefixes(it).stream())
                                .toList(),
                        titleTemplates.stream()
                                .flatMap(titles -> titles.lines(it).stream())
                                .map(TextTemplate::aroundWords)
                                .toList()));
    }
}
