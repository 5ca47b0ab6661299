package org.hito.operation.outreach;

import java.time.LocalDate;
import java.time.Period;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.workflow.task.answer.FormEntries;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/**
 * Calculates when an initiative should next inform each of its audiences, from the communication plan written in its
 * last creation phase.
 */
@Component
class CommunicationPlan {

    private static final String FORM = "plan-communication";

    /** The interval of each frequency. An "as needed" communication has none and is planned once. */
    private static final Map<String, Period> EVERY = Map.of(
            "WEEKLY", Period.ofWeeks(1),
            "MONTHLY", Period.ofMonths(1),
            "BIMONTHLY", Period.ofMonths(2),
            "QUARTERLY", Period.ofMonths(3),
            "HALF_YEARLY", Period.ofMonths(6),
            "YEARLY", Period.ofYears(1));

    private final FormEntries entries;

    CommunicationPlan(FormEntries entries) {
        this.entries = entries;
    }

    /** One for each audience, the earliest first. */
    List<PlannedCommunication> next(UUID initiative, List<Communication> done) {
        Map<PublicAudience, LocalDate> last = done.stream()
                .collect(Collectors.toMap(
                        Communication::audience, Communication::onDay, (a, b) -> a.isAfter(b) ? a : b));
        return entries.newest(initiative, FORM).stream()
                .flatMap(it -> it.data().path("audiences").valueStream())
                .flatMap(row -> next(row, last).stream())
                .sorted(Comparator.comparing(PlannedCommunication::due))
                .toList();
    }

    private static Optional<PlannedCommunication> next(JsonNode row, Map<PublicAudience, LocalDate> last) {
        PublicAudience audience = PublicAudience.valueOf(row.path("audience").asString());
        LocalDate lastInformed = last.get(audience);
        Period every = EVERY.get(row.path("frequency").asString(""));
        if (lastInformed != null && every == null) {
            return Optional.empty();
        }
        return Optional.of(new PlannedCommunication(
                audience,
                row.path("means")
                        .valueStream()
                        .map(it -> Means.valueOf(it.asString()))
                        .toList(),
                row.path("message").asString(""),
                row.path("owner").asString(),
                lastInformed == null || every == null
                        ? LocalDate.parse(row.path("firstOn").asString())
                        : lastInformed.plus(every)));
    }
}
