package org.hito.history;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.audit.LogAuditEvents;
import org.hito.platform.i18n.SearchableMessageSource;
import org.hito.workflow.engine.Models;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Formats one value of an audit entry for display. Constants and message keys are translated, whichever module wrote them.
 * Text that a user typed is not changed.
 */
@Component
public class AuditValueFormatter {

    private static final Pattern CONSTANT = Pattern.compile("[A-Z][A-Z0-9_]+");
    private static final Pattern TEXT_OF_CONSTANT = Pattern.compile("[A-Z]\\w*\\.[A-Z][A-Z0-9_]+");
    private static final Pattern SENTENCE = Pattern.compile("[a-z][\\w-]*(\\.[\\w-]+)+");
    private static final Set<String> FORMS = Set.of("form", "definition", "steps");
    private static final int OF_KEY = 2;
    private static final String PROBLEM = "problem";

    /** The key that names the changed field of a firm's contact. The values themselves are not stored. */
    private static final String FIELD = "field";

    private final AuditSentences sentences;
    private final RejectionTexts rejectionTexts;
    private final FormLabels forms;
    private final Models models;
    private final EntryLabels labels;
    private final SearchableMessageSource texts;

    /** All message keys of each constant. They do not change while Hito runs. */
    private volatile Map<String, List<String>> constants = Map.of();

    AuditValueFormatter(
            AuditSentences sentences,
            RejectionTexts rejectionTexts,
            FormLabels forms,
            Models models,
            EntryLabels labels,
            SearchableMessageSource texts) {
        this.sentences = sentences;
        this.rejectionTexts = rejectionTexts;
        this.forms = forms;
        this.models = models;
        this.labels = labels;
        this.texts = texts;
    }

    /** Returns the title of a form or model that an entry refers to with its version, such as {@code decide-gate:1}. */
    public String ofReference(String reference) {
        String key = reference.replaceFirst(":\\d+$", "");
        String table = rejectionTexts.text("DecisionTable." + key);
        String name = forms.title(key)
                .orElseGet(() -> table.isEmpty() ? models.name(key, LocaleContextHolder.getLocale()) : table);
        return name.equals(key) ? forms.ownTitle(key) : name;
    }

    /** Translates a form's option if its value is a constant. Any other value is already display text. */
    String formatChoice(String key, String choice) {
        return CONSTANT.matcher(choice).matches() ? constant("", key, choice) : choice;
    }

    /**
     * Replaces the error details of a denied request with the error message. The error type alone would suggest a different
     * reason.
     */
    Map<String, @Nullable Object> describeRejection(Map<String, @Nullable Object> data) {
        Map<String, @Nullable Object> shownData = new HashMap<>(data);
        shownData.keySet().removeAll(Set.of(PROBLEM, "detail", "figures"));
        shownData.put("refusal", rejectionTexts.describe(data));
        return shownData;
    }

    /** @param event the event that the value belongs to; needed because several enums may share a constant name */
    public String of(String event, String key, @Nullable Object value) {
        if (value instanceof List<?> list) {
            List<String> all = list.stream().map(it -> of(event, key, it)).toList();
            return String.join(
                    all.stream().allMatch(it -> it.endsWith(".")) && key.equals("reasons") ? " " : ", ", all);
        }
        String formatted = sentences.format(key, value);
        if (key.equals("size") && value instanceof Number && event.startsWith("document.")) {
            return rejectionTexts.text("document.bytes").replace("{0}", formatted);
        }
        // entries have always stored the text "null" for a firm without a chain link
        if (key.equals("chainLink") && "null".equals(value)) {
            return "";
        }
        if (!(value instanceof String kept) || !formatted.equals(kept)) {
            return formatted;
        }
        if (key.equals(PROBLEM) && event.equals(LogAuditEvents.ACCESS_REFUSED)) {
            return rejectionTexts.ofType(kept);
        }
        if (key.equals(FIELD)) {
            return labels.of(kept).words();
        }
        if (FORMS.contains(key)) {
            return forms.title(kept).orElseGet(() -> key.equals("definition") ? kept : forms.ownTitle(kept));
        }
        if (key.equals("process")) {
            return models.name(kept, LocaleContextHolder.getLocale());
        }
        if (key.equals("importKind")) {
            return textOr("import.kind." + kept, kept);
        }
        if (SENTENCE.matcher(kept).matches()) {
            return textOr(kept, kept);
        }
        return CONSTANT.matcher(kept).matches() ? constant(event, key, kept) : kept;
    }

    /**
     * Translates a constant with the enum whose name best matches the event and the key, such as {@code NetworkEventKind}
     * for the kind of a network's event. If no enum matches both, uses the option label of a form with that field.
     */
    private String constant(String event, String key, String constant) {
        String last = key.toLowerCase(Locale.ROOT);
        List<String> parts = Arrays.stream(event.split("[.-]"))
                .map(it -> it.replaceFirst("s$", ""))
                .toList();
        Optional<String> text = constants().getOrDefault(constant, List.of()).stream()
                .filter(it -> TEXT_OF_CONSTANT.matcher(it).matches())
                .max(Comparator.comparing((String it) -> likeness(it, last, parts))
                        .thenComparing(Comparator.reverseOrder()));
        return text.filter(it -> likeness(it, last, parts) > OF_KEY)
                .map(rejectionTexts::text)
                .or(() -> forms.choice(key, constant))
                .or(() -> ofPage(last, constant))
                .or(() -> text.map(rejectionTexts::text))
                .orElse(constant);
    }

    /** Finds a page-specific text for a constant, such as {@code keeping.ground.REQUEST}. */
    private Optional<String> ofPage(String key, String constant) {
        return constants().getOrDefault(constant, List.of()).stream()
                .filter(it -> it.replace("-", "")
                        .toLowerCase(Locale.ROOT)
                        .endsWith("." + key + "." + constant.toLowerCase(Locale.ROOT)))
                .findFirst()
                .map(rejectionTexts::text);
    }

    private String textOr(String key, String otherwise) {
        String text = rejectionTexts.text(key);
        return text.isEmpty() ? otherwise : text;
    }

    private static String last(String key) {
        return key.substring(key.lastIndexOf('.') + 1);
    }

    private static long likeness(String text, String key, List<String> event) {
        String type = text.replaceFirst("\\..*", "").toLowerCase(Locale.ROOT);
        return (type.endsWith(key) ? OF_KEY : 0)
                + event.stream().filter(type::contains).count();
    }

    private Map<String, List<String>> constants() {
        if (constants.isEmpty()) {
            constants = texts.keySuffixes("").stream()
                    .filter(it -> CONSTANT.matcher(last(it)).matches())
                    .collect(Collectors.groupingBy(AuditValueFormatter::last));
        }
        return constants;
    }
}
