package org.hito.history;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.Comparison;
import org.hito.audit.Difference;
import org.hito.audit.EntryCheck;
import org.hito.audit.History;
import org.hito.audit.History.EntryRef;
import org.hito.audit.record.PageFiles;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.platform.Ids;
import org.hito.platform.past.AsOfReader;
import org.hito.workflow.engine.Models;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Formats the differences between the database tables and the audit log for display, with both values. */
@Component
public class DifferenceFormatter {

    /**
     * @param spoiled whether the audit entry has been altered too, so that it proves nothing
     * @param said the entry as a sentence, or null if it is missing or altered
     * @param entry path of the entry, or null if there is none
     * @param path of the page that shows the record, or null if the record is gone
     * @param of the underlying difference
     */
    public record Line(
            String kind,
            String field,
            String trail,
            String table,
            boolean spoiled,
            @Nullable String said,
            @Nullable String entry,
            @Nullable String path,
            Difference of) {}

    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");
    private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{64}");

    /** A form or model by key and version. */
    private static final Pattern VERSION = Pattern.compile("(.+):(\\d{1,9})");

    private static final Set<String> NO_VALUES = Set.of("", "[]", "{}");
    private static final int SHOWN = 12;

    /** Entries of this kind get no sentence: it would use the person's current name, which is the value in doubt. */
    private static final String CALLED = "person";

    private final AuditSentences sentences;
    private final InitiativeHistory initiativeHistory;
    private final History history;
    private final EntryLabels labels;
    private final AuditValueFormatter values;
    private final StoredIdNames names;
    private final EntryCheck check;
    private final AsOfReader asOfReader;
    private final MessageSource messages;
    private final JsonMapper json;
    private final Models models;

    DifferenceFormatter(
            AuditSentences sentences,
            InitiativeHistory initiativeHistory,
            History history,
            EntryLabels labels,
            AuditValueFormatter values,
            StoredIdNames names,
            EntryCheck check,
            AsOfReader asOfReader,
            MessageSource messages,
            JsonMapper json,
            Models models) {
        this.models = models;
        this.sentences = sentences;
        this.initiativeHistory = initiativeHistory;
        this.history = history;
        this.labels = labels;
        this.values = values;
        this.names = names;
        this.check = check;
        this.asOfReader = asOfReader;
        this.messages = messages;
        this.json = json;
    }

    public List<Line> lines(List<Difference> differences) {
        Set<UUID> ids = differences.stream()
                .flatMap(it -> Stream.of(text(it.trail()), text(it.table())))
                .flatMap(AuditNames::ids)
                .collect(Collectors.toSet());
        Map<UUID, String> known = names.of(ids);
        Map<EntryRef, DescribedEntry> described = describedEntries(differences);
        Set<EntryRef> spoiled = alteredEntries(described.keySet());
        Set<List<Object>> recordsWithContent = differences.stream()
                .filter(it -> !empty(it))
                .map(DifferenceFormatter::recordKey)
                .collect(Collectors.toSet());
        // every field of a missing file differs, so one line reports it
        Set<List<Object>> gone = differences.stream()
                .filter(it -> isContent(it) && it.table() == null)
                .map(DifferenceFormatter::recordKey)
                .collect(Collectors.toSet());
        Map<List<@Nullable Object>, List<Difference>> alike =
                differences.stream().collect(Collectors.groupingBy(DifferenceFormatter::change));
        return differences.stream()
                .filter(it -> !empty(it) || !recordsWithContent.contains(recordKey(it)))
                .filter(it -> isContent(it) || !gone.contains(recordKey(it)))
                .filter(it -> !isRedundant(it, alike.getOrDefault(change(it), List.of())))
                .map(it -> {
                    DifferentParts parts = DifferentParts.of(parsed(it.trail()), parsed(it.table()));
                    return new Line(
                            it.kind(),
                            field(it),
                            format(it.kind(), it.field(), parts.trail(), known),
                            format(it.kind(), it.field(), parts.table(), known),
                            spoiled.contains(place(it)),
                            spoiled.contains(place(it)) ? null : sentence(it, described),
                            path(described.get(place(it))),
                            it.path(),
                            it);
                })
                .toList();
    }

    private static boolean isContent(Difference it) {
        return it.kind().equals(PageFiles.KIND) && it.field().equals(Comparison.EVIDENCE);
    }

    /** The model, the step if it is one, and what differs. */
    private String processField(Difference it) {
        Locale language = LocaleContextHolder.getLocale();
        String model = text(it.ids().get(Difference.MODEL));
        String element = it.ids().get(Difference.ELEMENT);
        return models.name(model, language)
                + (element == null ? "" : " · " + models.label(model, element, language))
                + " · "
                + messages.getMessage("integrity.field." + it.field(), null, language);
    }

    private String field(Difference it) {
        if (Difference.PROCESS_KINDS.contains(it.kind())) {
            return processField(it);
        }
        return isContent(it)
                ? messages.getMessage(
                        it.table() == null ? "audit.file.gone" : "audit.file.content",
                        null,
                        LocaleContextHolder.getLocale())
                : labels.of(it.field()).words();
    }

    /** Whether the same difference is also reported with more complete ids. Several record kinds can store the same value. */
    private static boolean isRedundant(Difference it, List<Difference> alike) {
        return alike.stream()
                .map(Difference::ids)
                .anyMatch(ids -> ids.size() > it.ids().size()
                        && ids.entrySet().containsAll(it.ids().entrySet()));
    }

    private static List<@Nullable Object> change(Difference it) {
        return Arrays.asList(it.kind(), it.field(), it.trail(), it.table(), it.stream(), it.seq());
    }

    /**
     * Whether it is only an empty list against no list. That comes with a deleted or inserted record, and adds no
     * information.
     */
    private static boolean empty(Difference it) {
        return Stream.of(text(it.trail()), text(it.table())).allMatch(value -> NO_VALUES.contains(value));
    }

    private static List<Object> recordKey(Difference it) {
        return List.of(it.kind(), it.stream(), it.ids());
    }

    private static @Nullable String path(@Nullable DescribedEntry describedEntry) {
        return describedEntry == null ? null : describedEntry.path();
    }

    /** @param described the result of {@link #describedEntries} */
    public static @Nullable String sentence(Difference it, Map<EntryRef, DescribedEntry> described) {
        DescribedEntry describedEntry = described.get(place(it));
        return describedEntry == null || it.kind().equals(CALLED) ? null : describedEntry.sentence();
    }

    /**
     * Returns the entries that have been altered. It checks today's data, because a value may have been erased since, which
     * only a later entry records.
     */
    public Set<EntryRef> alteredEntries(Collection<EntryRef> places) {
        return asOfReader.now(() -> check.flaws(places)).keySet();
    }

    /** Loads the audit entries of these differences, with their sentences. */
    public Map<EntryRef, DescribedEntry> describedEntries(Collection<Difference> differences) {
        List<EntryRef> places = differences.stream()
                .filter(it -> it.seq() > 0)
                .map(DifferenceFormatter::place)
                .distinct()
                .toList();
        return places.isEmpty()
                ? Map.of()
                : initiativeHistory.describe(List.copyOf(history.at(places).values())).stream()
                        .collect(Collectors.toMap(
                                it -> new EntryRef(
                                        it.entry().stream(), it.entry().seq()),
                                it -> it));
    }

    public static EntryRef place(Difference it) {
        return new EntryRef(it.stream(), it.seq());
    }

    /** Both values arrive as text; JSON lists and objects are parsed. */
    private @Nullable Object parsed(@Nullable String value) {
        String text = text(value);
        try {
            return text.startsWith("[") || text.startsWith("{") ? json.readValue(text, Object.class) : value;
        } catch (JacksonException noJson) {
            return value;
        }
    }

    private String format(String kind, String field, @Nullable Object value, Map<UUID, String> known) {
        if (value instanceof Map<?, ?> values) {
            return values.entrySet().stream()
                    .map(it -> named(kind, String.valueOf(it.getKey()), it.getValue(), known))
                    .collect(Collectors.joining(", "));
        }
        if (value instanceof Collection<?> values) {
            return values.stream().map(it -> format(kind, field, it, known)).collect(Collectors.joining("; "));
        }
        String text = value == null ? "" : value.toString();
        if (StoredIdNames.isIds(text)) {
            return StoredIdNames.withNames(text, known);
        }
        return text.startsWith("/") ? AuditNames.inPath(text, known) : plain(kind, field, text);
    }

    /** Formats one part of a value. A part keyed by a file's id gets no label. */
    private String named(String kind, String part, @Nullable Object value, Map<UUID, String> known) {
        String formatted = format(kind, part, value, known);
        return Ids.find(part).isPresent() ? formatted : part(part) + ": " + (formatted.isEmpty() ? "–" : formatted);
    }

    private String part(String key) {
        Matcher version = VERSION.matcher(key);
        if (version.matches()) {
            return String.valueOf(messages.getMessage(
                    "portfolio.entry.version",
                    new Object[] {values.ofReference(key), version.group(2)},
                    LocaleContextHolder.getLocale()));
        }
        String own = messages.getMessage("audit.part." + key, null, null, LocaleContextHolder.getLocale());
        return own == null ? labels.of(key).words() : own;
    }

    private String plain(String kind, String field, String text) {
        if (NUMBER.matcher(text).matches()) {
            return sentences.format(field.equals("total") ? "amount" : field, new BigDecimal(text));
        }
        if (text.equals("true") || text.equals("false")) {
            return sentences.format(field, Boolean.valueOf(text));
        }
        return FINGERPRINT.matcher(text).matches() ? text.substring(0, SHOWN) + "…" : values.of(kind, field, text);
    }

    private static String text(@Nullable String value) {
        return Objects.requireNonNullElse(value, "");
    }
}
