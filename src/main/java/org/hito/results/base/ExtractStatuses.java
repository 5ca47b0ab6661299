package org.hito.results.base;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hito.platform.problem.BadInput;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.jspecify.annotations.Nullable;

/**
 * Maps the registration statuses in a mercantile register extract to their meaning, such as active. The user is asked about
 * unknown ones.
 */
final class ExtractStatuses {

    static final String KEY = "status.";

    private static final int MAX_CACHED = 1_000;
    private static final List<RegistrationStatus> CHOICES =
            List.of(RegistrationStatus.ACTIVE, RegistrationStatus.CANCELLED, RegistrationStatus.OTHER);

    private record Unknown(String text, int rows) {}

    private final Map<String, Unknown> unknown = new LinkedHashMap<>();
    private final Cache<String, RegistrationStatus> cache = Caffeine.newBuilder()
            .maximumSize(MAX_CACHED)
            .executor(Runnable::run)
            .build();
    private final ExtractColumnCandidate column;
    private final Answers answers;

    /** A column of free text is no list of statuses, so it raises no questions. See {@link #requireKnown}. */
    ExtractStatuses(ExtractColumnCandidate column, Answers answers) {
        this.column = column;
        this.answers = answers;
        column.texts().forEach((text, rows) -> {
            if (!column.freeText() && RegistrationStatus.of(text).isEmpty()) {
                unknown.merge(key(text), new Unknown(text, rows), (a, b) -> new Unknown(a.text, a.rows + b.rows));
            }
        });
    }

    private static String key(String status) {
        return KEY + NameNormaliser.of(status).toUpperCase(Locale.ROOT).replaceAll("\\W", "_");
    }

    RegistrationStatus of(String written) {

        return cache.get(
                written,
                it -> RegistrationStatus.of(it).or(() -> answer(key(it))).orElse(RegistrationStatus.OTHER));
    }

    /** Refuses the status of a firm if nobody was asked about it. */
    void requireKnown(String written) {
        if (column.freeText() && RegistrationStatus.of(written).isEmpty()) {
            throw new BadInput("problem.extract-statuses", column.name(), written);
        }
    }

    private Optional<RegistrationStatus> answer(String key) {
        return Optional.ofNullable(answers.get(key, RegistrationStatus.class));
    }

    List<Question> questions() {
        return unknown.entrySet().stream()
                .map(it -> new Question(
                                it.getKey(),
                                Message.of("base.question.status", it.getValue().text, it.getValue().rows),
                                CHOICES.stream().map(Question.Option::of).toList(),
                                answer(it.getKey())
                                        .map(given -> CHOICES.contains(given) ? given : RegistrationStatus.OTHER)
                                        .map(Enum::name)
                                        .orElse(null))
                        .withCode("STATUS_UNKNOWN")
                        .inColumns(List.of(column.index())))
                .toList();
    }

    /** The statuses that count as active because the user said so, or null. */
    @Nullable
    String declaredActive() {
        String active = unknown.values().stream()
                .map(Unknown::text)
                .filter(it -> of(it) == RegistrationStatus.ACTIVE)
                .collect(Collectors.joining(", "));
        return active.isEmpty() ? null : active;
    }
}
