package org.hito.history;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.audit.HistoryEntry;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.platform.Ids;
import org.hito.project.money.ProjectFunding;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Single facts of entries in words, for a sheet in which each fact has a column of its own. */
@Component
public class EntryFacts {

    private static final String ROUND = "round";
    private static final String AMOUNT = "amount";
    private static final String CONDITIONS = "conditions";
    private static final String CURRENCY = "currency";

    /** What came of a contribution or was spent of it; its amount is what was promised. */
    private static final String MOVED = "moved";

    private static final String GROUNDS = "grounds";

    /** Why something was done or refused; each kind of entry has one of them. */
    private static final List<String> WHY = List.of(GROUNDS, "reasons", "objection", "why");

    private static final String PAYEE = "payee";

    /** Who got money, or a seat. */
    private static final List<String> WHOM = List.of(PAYEE, "substitute", "holder");

    /** Who got or lost another part; elsewhere a person is not the one to whom something was done. */
    private static final Pattern PARTS = Pattern.compile(
            "identity\\.role-.*|initiative\\.(team-|stand-in-|succeeded).*|operation\\.director-appointed");

    private static final String OF_PROJECT = "project.";

    /** What auditors sort and count by, each a column of a sheet; whatever else was entered stands in the JSON. */
    public static final List<String> COLUMNS = List.of(
            "project",
            "phase",
            "title",
            ROUND,
            "institution",
            "vote",
            "outcome",
            "decision",
            "gate",
            GROUNDS,
            AMOUNT,
            CURRENCY,
            "firm",
            "name",
            "path",
            "origin",
            "released",
            PAYEE,
            CONDITIONS);

    private static final Set<String> NUMBERS = Set.of(ROUND, AMOUNT, "released");

    private final TrailNames names;
    private final ValueWords words;
    private final EntryLabels labels;
    private final RoundList rounds;

    EntryFacts(TrailNames names, ValueWords words, EntryLabels labels, RoundList rounds) {
        this.names = names;
        this.words = words;
        this.labels = labels;
        this.rounds = rounds;
    }

    /** Names of the columns. */
    public List<String> headings() {
        return COLUMNS.stream().map(it -> labels.of(it).words()).toList();
    }

    /** Of each entry what it has for each column; nothing where it has none. Numbers stay as they were entered. */
    public List<List<@Nullable Object>> of(List<HistoryEntry> entries) {
        Map<UUID, String> known = names.all(ids(entries, COLUMNS));
        Map<UUID, Integer> numbers = rounds.all(List.copyOf(ids(entries, List.of(ROUND)))).stream()
                .collect(Collectors.toMap(Round::id, Round::number));
        return entries.stream()
                .map(it -> COLUMNS.stream()
                        .<@Nullable Object>map(key -> {
                            Object value = value(it, key);
                            if (key.equals(ROUND) && value instanceof String id) {
                                return Ids.find(id).map(numbers::get).orElse(null);
                            }
                            if (key.equals(CONDITIONS) && value instanceof List<?> conditions) {
                                return conditions.stream()
                                        .map(EntryFacts::condition)
                                        .collect(Collectors.joining("; "));
                            }
                            if (value instanceof String id && isWithoutName(id, known)) {
                                return null;
                            }
                            return value == null || NUMBERS.contains(key) && value instanceof Number
                                    ? value
                                    : TrailNames.inWords(words.of(it.event(), called(it, key), value), known);
                        })
                        .toList())
                .toList();
    }

    /** Such as the firm of an adviser, whose institution has a column of its own. */
    private static boolean isWithoutName(String value, Map<UUID, String> known) {
        return TrailNames.isIds(value) && TrailNames.ids(value).noneMatch(known::containsKey);
    }

    /** Its words with the day until when it is to be met. */
    private static String condition(@Nullable Object condition) {
        return condition instanceof Map<?, ?> told && told.get("due") != null
                ? "%s (%s)".formatted(told.get("text"), told.get("due"))
                : String.valueOf(condition);
    }

    private static Set<UUID> ids(List<HistoryEntry> entries, List<String> keys) {
        return entries.stream()
                .flatMap(it -> keys.stream().map(key -> value(it, key)))
                .map(String::valueOf)
                .filter(TrailNames::isIds)
                .flatMap(TrailNames::ids)
                .collect(Collectors.toSet());
    }

    private static @Nullable Object value(HistoryEntry entry, String key) {
        Map<String, @Nullable Object> data = entry.data();
        if (data == null) {
            return null;
        }
        boolean money = data.get(AMOUNT) != null || data.get("released") != null;
        return key.equals(CURRENCY) && money && entry.event().startsWith(OF_PROJECT)
                ? ProjectFunding.CURRENCY
                : data.get(called(entry, key));
    }

    /** Under which key the entry has what the column tells. */
    private static String called(HistoryEntry entry, String column) {
        List<String> keys =
                switch (column) {
                    case GROUNDS -> WHY;
                    case AMOUNT -> List.of(MOVED, AMOUNT);
                    case PAYEE -> PARTS.matcher(entry.event()).matches() ? List.of("person") : WHOM;
                    default -> List.of();
                };
        return keys.stream()
                .filter(it -> entry.data() != null && entry.data().get(it) != null)
                .findFirst()
                .orElse(column);
    }
}
