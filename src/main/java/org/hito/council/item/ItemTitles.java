package org.hito.council.item;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.platform.SearchWords;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Titles of items for pages, as {@code @titles}. The record keeps a title as it was submitted; what the application itself
 * composed of it is said in the reader's language.
 */
@Component("titles")
public class ItemTitles {

    private static final String COLON = ": ";
    private static final List<Locale> KEPT = List.of(Locale.forLanguageTag("es"), Locale.ENGLISH);

    private final List<ComposedTitles> composed;

    /** They stay the same while Hito runs. */
    private final Map<Locale, Words> words = new ConcurrentHashMap<>();

    /** What the modules compose titles and lines of, in one language. */
    private record Words(
            List<Frame> frames, List<String> beginnings, List<String> earlierBeginnings, List<Frame> lines) {}

    ItemTitles(List<ComposedTitles> composed) {
        this.composed = composed;
    }

    public String say(String title) {
        return say(title, LocaleContextHolder.getLocale());
    }

    /** The same for what stands below a title. */
    public List<String> sayAll(List<String> lines) {
        return lines.stream().map(this::line).toList();
    }

    /** The same for a text as a whole. */
    public String sayText(String text) {
        return String.join("\n", sayAll(text.lines().toList()));
    }

    private String line(String line) {
        if (line.startsWith(FrozenText.BULLET)) {
            return FrozenText.BULLET + line(line.substring(FrozenText.BULLET.length()));
        }
        Locale language = LocaleContextHolder.getLocale();
        for (Locale kept : KEPT) {
            String said =
                    Frame.said(line, words(kept).lines(), () -> words(language).lines());
            if (said != null) {
                return said;
            }
        }
        return say(line, language);
    }

    /** The same for minutes, which are written in two languages whoever reads. */
    public String say(String title, Locale language) {
        for (Locale kept : KEPT) {
            String said = Frame.said(
                    title, words(kept).frames(), () -> words(language).frames());
            if (said != null) {
                return said;
            }
            for (List<String> beginnings :
                    List.of(words(kept).beginnings(), words(kept).earlierBeginnings())) {
                for (int i = 0; i < beginnings.size(); i++) {
                    if (title.startsWith(beginnings.get(i))) {
                        return words(language).beginnings().get(i)
                                + title.substring(beginnings.get(i).length());
                    }
                    if (title.equals(alone(beginnings.get(i)))) {
                        return alone(words(language).beginnings().get(i));
                    }
                }
            }
        }
        return title;
    }

    /** Where the page says already of what a title is, its beginning stands for it. */
    private static String alone(String beginning) {
        return beginning.endsWith(COLON) ? beginning.substring(0, beginning.length() - COLON.length()) : beginning;
    }

    /**
     * What the record may have where a reader finds a word in what the application composed, in any language and with its places as in
     * {@link ComposedTitles#frames}.
     *
     * @param word in lower case and without accents
     */
    public List<String> keptFor(String word, Locale language) {
        Words read = words(language);
        return KEPT.stream()
                .map(this::words)
                .flatMap(kept -> Stream.concat(
                        Stream.of(kept.beginnings(), kept.earlierBeginnings())
                                .flatMap(it -> having(word, read.beginnings(), it))
                                .map(ItemTitles::alone),
                        having(word, texts(read.frames()), texts(kept.frames()))))
                .distinct()
                .toList();
    }

    private static Stream<String> having(String word, List<String> read, List<String> kept) {
        return IntStream.range(0, read.size())
                .filter(it -> SearchWords.whole(read.get(it)).contains(word))
                .mapToObj(kept::get);
    }

    private static List<String> texts(List<Frame> frames) {
        return frames.stream().map(Frame::text).toList();
    }

    private Words words(Locale language) {
        return words.computeIfAbsent(
                language,
                it -> new Words(
                        composed.stream()
                                .flatMap(titles -> titles.frames(it).stream())
                                .map(Frame::aroundReferences)
                                .toList(),
                        composed.stream()
                                .flatMap(titles -> titles.beginnings(it).stream())
                                .toList(),
                        composed.stream()
                                .flatMap(titles -> titles.earlierBeginnings(it).stream())
                                .toList(),
                        composed.stream()
                                .flatMap(titles -> titles.lines(it).stream())
                                .map(Frame::aroundWords)
                                .toList()));
    }
}
