package org.hito.results.base;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.hito.spreadsheet.table.Sheet;
import org.springframework.context.MessageSource;

/** Finds the candidate columns for each field in the heading row of a mercantile register extract. */
final class ExtractHeadings {

    private static final int MAX_CANDIDATES = 8;
    private static final Pattern REVISION = Pattern.compile(" (?:rev|revision|version|v) ?([345])(?: 1)?(?: a ?c)?\\b");
    private static final Pattern LIKE_NIT = Pattern.compile("\\bnit\\b");
    private static final Pattern LIKE_ACTIVITY = Pattern.compile("\\bciiu|\\bactividad (economica|principal)");
    private static final Pattern NOT_MAIN_CODE =
            Pattern.compile("\\b(sec|secundari\\w+|secondary|otr[ao]s?|other|fecha|descripcion|nombre)\\b|[2-4]$");

    private final Vocabulary<ExtractColumn> vocabulary;

    ExtractHeadings(MessageSource texts) {
        this.vocabulary = Vocabulary.of(texts, ExtractColumn.class);
    }

    /** The candidates of each field in order of preference: accepted headings come before those that resemble one. */
    Map<ExtractColumn, List<ExtractColumnCandidate>> candidates(Sheet.Line row) {
        Map<ExtractColumn, List<ExtractColumnCandidate>> found = new EnumMap<>(ExtractColumn.class);
        IntStream.range(0, row.width())
                .mapToObj(it -> recognise(it, ExtractColumnCandidate.shorten(row.cell(it))))
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(ExtractColumnCandidate::guessed)
                        .thenComparing(ExtractColumnCandidate::kind))
                .forEach(column -> {
                    List<ExtractColumnCandidate> same =
                            found.computeIfAbsent(column.kind().field(), it -> new ArrayList<>());
                    if (same.size() < MAX_CANDIDATES) {
                        same.add(column);
                    }
                });
        return found;
    }

    private Optional<ExtractColumnCandidate> recognise(int index, String heading) {
        Matcher named = REVISION.matcher(NameNormaliser.of(heading));
        Integer revision = named.find() ? Integer.valueOf(named.group(1)) : null;
        String plain = named.replaceFirst("");
        ExtractColumn accepted = vocabulary.find(plain);
        return Optional.ofNullable(accepted)
                .or(() -> resembled(plain))
                .map(it -> new ExtractColumnCandidate(index, heading, it, accepted == null, revision));
    }

    private static Optional<ExtractColumn> resembled(String plain) {
        if (LIKE_NIT.matcher(plain).find()) {
            return Optional.of(ExtractColumn.NIT);
        }
        return LIKE_ACTIVITY.matcher(plain).find()
                        && !NOT_MAIN_CODE.matcher(plain).find()
                ? Optional.of(ExtractColumn.ACTIVITY)
                : Optional.empty();
    }
}
