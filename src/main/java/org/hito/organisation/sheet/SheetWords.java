package org.hito.organisation.sheet;

import java.util.regex.Pattern;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.ClusterActor;
import org.hito.organisation.register.FirmSize;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/** Words that people write into headings and cells, in both languages whatever the reader speaks; case and accents are free. */
@Component
public class SheetWords {

    private static final List<Locale> LOCALES = List.of(Locale.forLanguageTag("es"), Locale.ENGLISH);
    private static final Pattern LIST_SEPARATOR = Pattern.compile("[,;/|\\n]");

    private final MessageSource texts;
    private final Map<String, Column> columns = new HashMap<>();
    private final Map<String, ActorKind> kinds = new HashMap<>();
    private final Map<String, FirmSize> sizes = new HashMap<>();
    private final Map<String, ChainLink> links = new HashMap<>();
    private final Map<String, Boolean> answers = new HashMap<>();
    private final Set<String> sums;
    private final Set<String> notes;

    SheetWords(MessageSource texts) {
        this.texts = texts;
        learn(columns, Column.values(), true);
        learn(kinds, ActorKind.values(), false);
        learn(sizes, FirmSize.values(), true);
        learn(links, ChainLink.values(), false);
        sums = Set.copyOf(words("actor.import.sums", LOCALES));
        notes = Set.copyOf(words("actor.import.what", LOCALES));
        for (Locale locale : LOCALES) {
            words("actor.yes", locale).forEach(it -> answers.put(it, true));
            words("actor.import.yes.also", locale).forEach(it -> answers.put(it, true));
            words("actor.no", locale).forEach(it -> answers.put(it, false));
            words("actor.import.no.also", locale).forEach(it -> answers.put(it, false));
        }
    }

    /** How many headings of a line say something to us. */
    int known(List<String> headings) {
        return (int) headings.stream()
                .map(this::column)
                .filter(Objects::nonNull)
                .distinct()
                .count();
    }

    /** A line below the list that adds it up, such as "Total: 5". */
    boolean sum(Sheet.Line line) {
        return sums.contains(key(line.label()));
    }

    /** The heading of what a file to mend says of its lines. */
    boolean note(String heading) {
        return notes.contains(key(heading));
    }

    @Nullable
    Column column(String heading) {
        return columns.get(key(heading));
    }

    /** The constant that is meant, or what was written, which the form then refuses. */
    public String kind(String written) {
        return constant(kinds, written);
    }

    public String size(String written) {
        return constant(sizes, written);
    }

    /** The same for each of the chain links that a cell lists. */
    public List<String> links(String written) {
        return LIST_SEPARATOR
                .splitAsStream(written)
                .map(String::strip)
                .filter(it -> !it.isEmpty())
                .map(it -> constant(links, it))
                .distinct()
                .toList();
    }

    /** The normalised headings of a form field that describes an organisation; none for other fields. */
    public List<String> headings(String fieldKey) {
        String field = fieldKey.equals("chainLink") ? Column.CHAIN_LINKS.field() : fieldKey;
        return columns.entrySet().stream()
                .filter(it -> it.getValue() != Column.CHECK_DIGIT && it.getValue().field().equals(field))
                .map(Map.Entry::getKey)
                .toList();
    }

    @Nullable
    Boolean answer(String written) {
        return answers.get(key(written));
    }

    /** In the language of the reader. */
    String heading(Column column, Locale locale) {
        return text("Column." + column, locale);
    }

    String word(@Nullable Enum<?> constant, Locale locale) {
        return constant == null ? "" : text(constant.getDeclaringClass().getSimpleName() + "." + constant, locale);
    }

    String word(@Nullable Boolean answer, Locale locale) {
        return answer == null ? "" : text(answer ? "actor.yes" : "actor.no", locale);
    }

    private static String constant(Map<String, ? extends Enum<?>> known, String written) {
        Enum<?> meant = known.get(key(written));
        return meant == null ? written : meant.name();
    }

    private <E extends Enum<E>> void learn(Map<String, E> known, E[] constants, boolean also) {
        for (E constant : constants) {
            String code = constant.getDeclaringClass().getSimpleName() + "." + constant;
            known.put(key(constant.name()), constant);
            for (Locale locale : LOCALES) {
                words(code, locale).forEach(it -> known.put(it, constant));
                if (also) {
                    words(code + ".also", locale).forEach(it -> known.put(it, constant));
                }
            }
        }
    }

    private List<String> words(String code, List<Locale> locales) {
        return locales.stream().flatMap(it -> words(code, it).stream()).toList();
    }

    private List<String> words(String code, Locale locale) {
        return Arrays.stream(text(code, locale).split("\\|"))
                .map(SheetWords::key)
                .toList();
    }

    private String text(String code, Locale locale) {
        return Objects.requireNonNull(texts.getMessage(code, null, locale));
    }

    /** Case, accents and punctuation are free. */
    static String key(String written) {
        return ClusterActor.normalised(written);
    }
}
