package org.hito.history;

import java.math.BigDecimal;
import java.text.NumberFormat;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.audit.HistoryEntry;
import org.hito.audit.LogAuditEvents;
import org.hito.audit.SharedAuditEvents;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.item.ItemTitles;
import org.hito.document.DocumentAuditEvents;
import org.hito.identity.IdentityAuditEvents;
import org.hito.platform.Ids;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.i18n.MessageFormatter;
import org.hito.project.ProjectAuditEvents;
import org.hito.workflow.engine.Models;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Describes an audit entry in one sentence in the user's language: the message {@code trail.<event>} with the entry's data
 * filled in.
 */
@Component
class AuditSentences {

    private static final Set<String> MONEY = Set.of(
            "amount",
            "cashAndKind",
            "closingEstimate",
            "executionEstimate",
            "formulationCost",
            "gained",
            "left",
            "moved",
            "price",
            "received",
            "released",
            "screeningCost",
            "shortPathLimit",
            "total",
            "writtenOff",
            "yearly");
    private static final Set<String> MEASURED = Set.of("value", "baseline", "was", "quantity");
    private static final int MOST_DECIMALS = 10;

    /** Smaller numbers, such as years and counts, are shown without separators. */
    private static final int LONG = 10_000;

    /** Firms' users are logged by their unique user name, but shown by the name of their account. */
    private static final String OF_PEOPLE = "identity.";

    private static final String FORM = "form";

    private static final String PERSON = "person";
    private static final String OF_PAPER = "sha256";
    private static final String OF_PAGE = "digest";

    /** The keys of the hashes of submitted content: proof for auditors, but noise in an activity list. */
    static final Set<String> FINGERPRINTS = Set.of(OF_PAPER, OF_PAGE);

    /** Events that have a shorter sentence for when this field is missing or hidden from the user. */
    private static final Map<String, String> BRIEF = Map.ofEntries(
            Map.entry(SharedAuditEvents.CONTRIBUTION_SPENT, "payee"),
            Map.entry(SharedAuditEvents.COMMITMENT_KEPT, "was"),
            Map.entry(SharedAuditEvents.COMMITMENT_PARTLY_KEPT, "was"),
            Map.entry(SharedAuditEvents.COMMITMENT_NOT_KEPT, "was"),
            Map.entry(SharedAuditEvents.PROJECT_MONEY_SPENT, "amount"),
            Map.entry(SharedAuditEvents.PROJECT_SPENDING_REFUSED, "amount"),
            Map.entry(ProjectAuditEvents.SCOPE_FLAGGED, "flags"),
            Map.entry(ProjectAuditEvents.GATE_ASSESSED, "score"),
            Map.entry(DocumentAuditEvents.UPLOADED, "name"),
            Map.entry(SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED, OF_PAPER),
            Map.entry(SharedAuditEvents.INITIATIVE_OPERATING, "since"),
            Map.entry(ProjectAuditEvents.BEFORE_COUNCIL, OF_PAPER),
            Map.entry(SharedAuditEvents.PUBLICATION_SUBMITTED, OF_PAGE),
            Map.entry(SharedAuditEvents.PUBLICATION_PUBLISHED, OF_PAGE),
            Map.entry(SharedAuditEvents.PUBLICATION_WITHDRAWN, OF_PAGE),
            Map.entry(CouncilAuditEvents.RECUSAL_CLAIMED, "holder"),
            Map.entry(CouncilAuditEvents.RECUSAL_DISMISSED, "holder"),
            Map.entry(CouncilAuditEvents.RECUSAL_OF_DIRECTOR, "holder"),
            Map.entry(CouncilAuditEvents.RECUSAL_UPHELD, "holder"),
            Map.entry(CouncilAuditEvents.SEAT_GIVEN, "holder"),
            Map.entry(CouncilAuditEvents.SEAT_TAKEN, "holder"),
            Map.entry(CouncilAuditEvents.SUBSTITUTE_GIVEN, "substitute"),
            Map.entry(CouncilAuditEvents.SUBSTITUTE_TAKEN, "substitute"),
            Map.entry(CouncilAuditEvents.SESSION_JOINED, "person"),
            Map.entry(CouncilAuditEvents.SESSION_LEFT, "person"),
            Map.entry(CouncilAuditEvents.SESSION_REPRESENTED, "person"),
            Map.entry(IdentityAuditEvents.SIGN_IN_FAILED, "person"),
            Map.entry(IdentityAuditEvents.SIGN_IN_THROTTLED, "person"));

    /** Events that have another sentence, {@code trail.<event>.<field>}, for when this field has a value. */
    private static final Map<String, String> VARIANTS = Map.of(
            CouncilAuditEvents.ROUND_CLOSED,
            "phoneVotes",
            CouncilAuditEvents.CONDITION_MOVED,
            "beforeClosing",
            ProjectAuditEvents.GATE_DECIDED,
            "warnings",
            SharedAuditEvents.INITIATIVE_EARLIER_MILESTONE_CORRECTED,
            "undocumented",
            SharedAuditEvents.INITIATIVE_EARLIER_LAUNCH_CORRECTED,
            "undocumented",
            SharedAuditEvents.INITIATIVE_MILESTONE_BROUGHT_IN,
            "undocumented",
            SharedAuditEvents.CONTRIBUTION_MOVEMENT_ANNULLED,
            EntryChanges.REPLACED_BY,
            SharedAuditEvents.PAYMENT_ANNULLED,
            EntryChanges.REPLACED_BY,
            SharedAuditEvents.PROJECT_EXPENSE_ANNULLED,
            EntryChanges.REPLACED_BY);

    /** The message prefix for a field's constants, if it differs from the field's key. */
    private static final Map<String, String> TYPES = Map.ofEntries(
            Map.entry("about", "business.asked"),
            Map.entry("area", "NeedArea"),
            Map.entry("warnings", "GateWarning"),
            Map.entry("chainLinks", "ChainLink"),
            Map.entry("conditionsBy", "WaivedBy"),
            Map.entry("consequence", "LapseConsequence"),
            Map.entry("content", "Contentment"),
            Map.entry("flagReasons", "reason.scope-of-direction"),
            Map.entry("kind", "BodyKind"),
            Map.entry("line", "ServiceLine"),
            Map.entry("milestones", "Phase"),
            Map.entry("mode", "AttendanceMode"),
            Map.entry("post", "FirmPost"),
            Map.entry("reasons", "reason.firm-eligibility"),
            Map.entry("source", "NeedSource"),
            Map.entry("standing", "Phase"),
            Map.entry("standingBefore", "Phase"),
            Map.entry("subject", "IndicatorSubject"),
            Map.entry("thresholdOf", "ThresholdBase"));

    /** Event prefixes whose subject is hidden from users who may not see the entry's project. */
    private static final List<String> OF_PROJECTS =
            List.of("project.", "actor.contribution-", "council.opinion", "council.consultation-", "operation.goal-");

    private static final Pattern CONSTANT = Pattern.compile("[A-Z][A-Z_]+");
    private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{64}");
    private static final int SHOWN = 12;

    private final MessageFormatter messageFormatter;
    private final Models models;
    private final DateFormatter dateFormatter;
    private final Amounts amounts;
    private final ItemTitles titles;
    private final RejectionTexts rejectionTexts;
    private final FormLabels forms;
    private final UrlDescriber urlDescriber;
    private final MessageSource messages;

    AuditSentences(
            MessageFormatter messageFormatter,
            Models models,
            DateFormatter dateFormatter,
            Amounts amounts,
            ItemTitles titles,
            RejectionTexts rejectionTexts,
            FormLabels forms,
            UrlDescriber urlDescriber,
            MessageSource messages) {
        this.messageFormatter = messageFormatter;
        this.models = models;
        this.dateFormatter = dateFormatter;
        this.amounts = amounts;
        this.titles = titles;
        this.rejectionTexts = rejectionTexts;
        this.forms = forms;
        this.urlDescriber = urlDescriber;
        this.messages = messages;
    }

    /**
     * @param actingUserName the name of the author, or null for the system
     * @param about the task's subject, or null if it is obvious; tasks have the same name in every project
     * @param names of the ids in the entry
     */
    String of(HistoryEntry entry, @Nullable String actingUserName, @Nullable String about, Map<UUID, String> names) {
        Map<String, @Nullable Object> data = entry.data() == null ? Map.of() : entry.data();
        Map<String, String> placeholders = new HashMap<>();
        data.forEach((key, value) -> {
            placeholders.put(key, named(brief(format(key, value)), names));
            if (value instanceof Map<?, ?> change && change.get("before") != null) {
                placeholders.put(key + ".before", format(key, change.get("before")));
            }
        });
        if (data.get("process") instanceof String process && data.get("element") instanceof String element) {
            String step = models.label(process, element, LocaleContextHolder.getLocale());
            placeholders.put("name", about == null ? step : step + ": " + about);
        }
        if (entry.event().equals(LogAuditEvents.ACCESS_REFUSED)) {
            placeholders.put("detail", rejectionTexts.describe(data));
        }
        if (data.get(AuditNames.PATH) instanceof String path) {
            placeholders.put(AuditNames.PATH, urlDescriber.describe(path, names));
        }
        if (entry.event().startsWith(OF_PEOPLE)
                && !placeholders.getOrDefault(PERSON, "").isEmpty()) {
            placeholders.put("name", placeholders.get(PERSON));
        }
        if (entry.event().equals(DocumentAuditEvents.UPLOADED) && placeholders.remove(FORM) != null) {
            forms.title(String.valueOf(data.get(FORM))).ifPresent(it -> placeholders.put(FORM, it));
        }
        placeholders.put("actor", actingUserName == null ? text("audit.process", "") : actingUserName);
        return messageFormatter
                .format(key(entry, data, placeholders), placeholders)
                .strip();
    }

    /** Replaces an id with its name, or with nothing if it no longer has one. */
    private static String named(String text, Map<UUID, String> names) {
        return Ids.find(text).map(it -> names.getOrDefault(it, "")).orElse(text);
    }

    /** Shortens a hash to its start; the full value is shown with the entry's data. */
    private static String brief(String text) {
        return FINGERPRINT.matcher(text).matches() ? text.substring(0, SHOWN) + "…" : text;
    }

    /** Picks the message key. If data are hidden from the user, it picks a sentence without them. */
    private static String key(
            HistoryEntry entry, Map<String, @Nullable Object> data, Map<String, String> placeholders) {
        if (data.containsKey(HistoryRedactor.WITHHELD)) {
            return "history.withheld";
        }
        if (entry.event().startsWith("council.choice-") && !data.containsKey("chosen")) {
            return "trail.council.ballot-cast.secret";
        }
        if (data.isEmpty() && OF_PROJECTS.stream().anyMatch(entry.event()::startsWith)) {
            return "trail.project.unseen";
        }
        String needed = BRIEF.get(entry.event());
        if (needed != null && placeholders.getOrDefault(needed, "").isEmpty()) {
            return "trail." + entry.event() + ".brief";
        }
        if (entry.event().equals(DocumentAuditEvents.UPLOADED) && placeholders.containsKey(FORM)) {
            return "trail." + DocumentAuditEvents.UPLOADED + ".in-form";
        }
        if (entry.event().equals(CouncilAuditEvents.ROUND_ADJOURNED) && data.get("session") != null) {
            return "trail.council.round-adjourned.to-session";
        }
        if (entry.event().equals(SharedAuditEvents.INITIATIVE_CHECK_COMPLETED)
                && data.get("met") instanceof Boolean met) {
            return met ? "trail.initiative.check-completed.met" : "trail.initiative.check-completed.not-met";
        }
        String variant = VARIANTS.get(entry.event());
        if (variant != null && data.get(variant) != null) {
            return "trail." + entry.event() + "." + variant;
        }
        boolean secret = entry.event().startsWith("council.ballot-") && !data.containsKey("vote");
        return "trail." + entry.event() + (secret ? ".secret" : "");
    }

    /** Formats a value for display: constants by their label, and dates and money in the usual format. */
    public String format(String key, @Nullable Object value) {
        if (value instanceof Map<?, ?> change && change.containsKey("after")) {
            return format(key, change.get("after"));
        }
        if (value instanceof List<?> list) {
            return list.stream().map(it -> format(key, it)).collect(Collectors.joining(", "));
        }
        if (value instanceof Number number && MONEY.contains(key)) {
            return amounts.of(new BigDecimal(number.toString()));
        }
        if (value instanceof Number number && (MEASURED.contains(key) || isLong(number))) {
            NumberFormat format = NumberFormat.getNumberInstance(LocaleContextHolder.getLocale());
            format.setMaximumFractionDigits(MOST_DECIMALS);
            return format.format(number);
        }
        String plain = value == null ? "" : String.valueOf(value);
        if (key.equals("title")) {
            return titles.say(plain);
        }
        // forms store some answers as text
        if (plain.equals("true") || plain.equals("false")) {
            return text(plain.equals("true") ? "form.yes" : "form.no", plain);
        }
        if (CONSTANT.matcher(plain).matches()) {
            String type = key.substring(0, 1).toUpperCase(Locale.ROOT) + key.substring(1);
            String otherwise = text(TYPES.getOrDefault(key, "status") + "." + plain, text("status." + plain, plain));
            return text(type + "." + plain, otherwise);
        }
        return dateFormatter.formatIfDate(plain);
    }

    private static boolean isLong(Number number) {
        double size = Math.abs(number.doubleValue());
        return size >= LONG || size != Math.rint(size);
    }

    private String text(String key, String otherwise) {
        String found = messages.getMessage(key, null, otherwise, LocaleContextHolder.getLocale());
        return found == null ? otherwise : found;
    }
}
