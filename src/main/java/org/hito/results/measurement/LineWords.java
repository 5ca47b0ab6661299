package org.hito.results.measurement;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.hito.platform.PlainName;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/** Words that people write above the columns of measurements, in both languages whatever the reader speaks. */
@Component
class LineWords {

    private static final List<Locale> LOCALES = List.of(Locale.forLanguageTag("es"), Locale.ENGLISH);

    private final MessageSource texts;
    private final Map<String, LineColumn> columns = new HashMap<>();
    private final Set<String> sums = new HashSet<>();

    LineWords(MessageSource texts) {
        this.texts = texts;
        for (Locale locale : LOCALES) {
            for (LineColumn column : LineColumn.values()) {
                words("results.column." + column, locale).forEach(it -> columns.put(it, column));
            }
            sums.addAll(words("results.lines.sums", locale));
        }
    }

    @Nullable
    LineColumn column(String heading) {
        return columns.get(key(heading));
    }

    /** A line below the list that adds it up, such as "Total: 5". */
    boolean sum(Sheet.Line line) {
        return sums.contains(key(line.label()));
    }

    /** Case, accents, spaces and punctuation are free. */
    static String key(String written) {
        return PlainName.of(written);
    }

    private List<String> words(String code, Locale locale) {
        return Arrays.stream(Objects.requireNonNull(texts.getMessage(code, null, locale))
                        .split("\\|"))
                .map(LineWords::key)
                .toList();
    }
}
