package org.hito.council.minutes.text;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.audit.HistoryQuery;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.item.Item;
import org.hito.council.minutes.text.MinutesSources.Step;
import org.hito.council.round.Round;
import org.hito.council.rule.RuleMessage;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Reads the course of a council vote from the audit log, for the minutes. Each step, such as a ballot or a recusal,
 * comes with the outcomes that were still possible after it.
 */
@Component
class RoundStepReader {

    /** The name of each audit event in the minutes. Events that end a round are covered by its decision. */
    private static final Map<String, String> STEPS = Map.ofEntries(
            Map.entry(CouncilAuditEvents.ROUND_OPENED, "opened"),
            Map.entry(CouncilAuditEvents.ATTENDANCE_NOTED, "attendance"),
            Map.entry(CouncilAuditEvents.BALLOT_CAST, "ballot"),
            Map.entry(CouncilAuditEvents.BALLOT_CAST_FOR, "ballot"),
            Map.entry(CouncilAuditEvents.SECRET_BALLOT_CAST, "ballot"),
            Map.entry(CouncilAuditEvents.BALLOT_CHANGED, "changed"),
            Map.entry(CouncilAuditEvents.BALLOT_CHANGED_FOR, "changed"),
            Map.entry(CouncilAuditEvents.RECUSAL_DECLARED, "recusal"),
            Map.entry(CouncilAuditEvents.RECUSAL_OF_DIRECTOR, "recusal"),
            Map.entry(CouncilAuditEvents.RECUSAL_UPHELD, "recusal"),
            Map.entry(CouncilAuditEvents.CONSENT_ASKED, "consent"),
            Map.entry(CouncilAuditEvents.CONSENT_REFUSED, MinutesSources.OBJECTION));

    private final History history;

    RoundStepReader(History history) {
        this.history = history;
    }

    List<Step> of(Round round) {
        Item item = round.item();
        AuditStream stream = AuditStream.initiativeOrBody(item.initiative(), item.body());
        HistoryQuery query = new HistoryQuery(stream, null, "council.", round.openedAt(), null, false);
        return PageOf.all(after -> history.page(query, after, PageLimit.MAX))
                .flatMap(it -> step(it, round).stream())
                .toList();
    }

    private static Optional<Step> step(HistoryEntry entry, Round round) {
        Map<String, @Nullable Object> data = entry.data();
        String what = STEPS.get(entry.event());
        if (what == null
                || data == null
                || !round.id().toString().equals(data.get("round"))
                || !(data.getOrDefault("possible", defaultReasons(what)) instanceof List<?> possible)) {
            return Optional.empty();
        }
        Object institution = data.get("institution");
        return Optional.of(new Step(
                entry.at(),
                what,
                institution == null ? null : institution.toString(),
                entry.actor(),
                possible.stream().map(RoundStepReader::reason).toList()));
    }

    /** Proposing consent and objecting to it have no list of possible outcomes. */
    private static @Nullable List<RuleMessage> defaultReasons(String what) {
        return what.equals("consent") || what.equals(MinutesSources.OBJECTION) ? List.of() : null;
    }

    private static RuleMessage reason(Object kept) {
        Map<?, ?> values = (Map<?, ?>) kept;
        return new RuleMessage(String.valueOf(values.get("key")), List.copyOf((List<?>) values.get("arguments")));
    }
}
