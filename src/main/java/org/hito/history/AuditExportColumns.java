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

/** Extracts single values from audit entries as text, one per column of a spreadsheet export. */
@Component
public class AuditExportColumns {

    private static final String ROUND = "round";
    private static final String AMOUNT = "amount";
    private static final String CONDITIONS = "conditions";
    private static final String CURRENCY = "currency";

    /** The money received or spent of a contribution; its amount is the pledge. */
    private static final String MOVED = "moved";

    private static final String GROUNDS = "grounds";

    /** The keys for the reason of an action or rejection; each kind of entry uses one of them. */
    private static final List<String> WHY = List.of(GROUNDS, "reasons", "objection", "why");

    private static final String PAYEE = "payee";

    /** The keys for the recipient of money or of a seat. */
    private static final List<String> WHOM = List.of(PAYEE, "substitute", "holder");

    /** Events in which {@code person} is the one who gained or lost a role. In other events it is not the affected person. */
    private static final Pattern PARTS = Pattern.compile(
            "identity\\.role-.*|initiative\\.(team-|stand-in-|succeeded).*|operation\\.director-appointed");

    private static final String OF_PROJECT = "project.";

    /** The columns by which auditors sort and count. All other data are in the JSON. */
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

    private final AuditNames names;
    private final AuditValueFormatter valueFormatter;
    private final EntryLabels labels;
    private final RoundList rounds;

    AuditExportColumns(AuditNames names, AuditValueFormatter valueFormatter, EntryLabels labels, RoundList rounds) {
        this.names = names;
        this.valueFormatter = valueFormatter;
        this.labels = labels;
        this.rounds = rounds;
    }

    /** Names of the columns. */
    public List<String> headings() {
        return COLUMNS.stream().map(it -> labels.of(it).words()).toList();
    }

    /** Returns each entry's value for each column, empty where it has none. Numbers are not formatted. */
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
                                        .map(AuditExportColumns::condition)
                                        .collect(Collectors.joining("; "));
                            }
                            if (value instanceof String id && isWithoutName(id, known)) {
                                return null;
                            }
                            return value == null || NUMBERS.contains(key) && value instanceof Number
                                    ? value
                                    : AuditNames.withNames(
                                            valueFormatter.of(it.event(), keyFor(it, key), value), known);
                        })
                        .toList())
                .toList();
    }

    /** Whether the value is only ids without known names, such as an adviser's firm, whose institution has its own column. */
    private static boolean isWithoutName(String value, Map<UUID, String> known) {
        return AuditNames.isIds(value) && AuditNames.ids(value).noneMatch(known::containsKey);
    }

    /** Formats a condition as its text and due date. */
    private static String condition(@Nullable Object condition) {
        return condition instanceof Map<?, ?> told && told.get("due") != null
                ? "%s (%s)".formatted(told.get("text"), told.get("due"))
                : String.valueOf(condition);
    }

    private static Set<UUID> ids(List<HistoryEntry> entries, List<String> keys) {
        return entries.stream()
                .flatMap(it -> keys.stream().map(key -> value(it, key)))
                .map(String::valueOf)
                .filter(AuditNames::isIds)
                .flatMap(AuditNames::ids)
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
                : data.get(keyFor(entry, key));
    }

    /** Returns the entry's key for this column. */
    private static String keyFor(HistoryEntry entry, String column) {
        List<String> keys = switch (column) {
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
