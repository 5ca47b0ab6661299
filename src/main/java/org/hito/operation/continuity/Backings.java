package org.hito.operation.continuity;

import java.time.LocalDate;
import java.time.Month;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.Initiative;
import org.hito.operation.continuity.Backing.Kind;
import org.hito.platform.CommunityCalendar;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** All that backs an initiative: what phase I named, the governments of its territory, and what was added since. */
@Component
class Backings {

    private static final int LAST_DAY = 31;

    private final BackingTable table;
    private final GovernmentTermsSetting terms;
    private final CommunityCalendar calendar;
    private final MonthsAhead months;

    /** @param months setting of how long before an end it is to be prepared */
    Backings(BackingTable table, GovernmentTermsSetting terms, CommunityCalendar calendar, MonthsAhead months) {
        this.table = table;
        this.terms = terms;
        this.calendar = calendar;
        this.months = months;
    }

    /** Of one initiative or several, what ends first before the others. */
    List<Backing> of(Collection<Initiative> initiatives) {
        Set<UUID> ids = initiatives.stream().map(Initiative::id).collect(Collectors.toSet());
        Map<UUID, Backing> all = new HashMap<>();
        table.hypotheses(ids).forEach((id, said) -> policies(id, said).forEach(it -> all.put(it.id(), it)));
        initiatives.stream().flatMap(this::governments).forEach(it -> all.put(it.id(), it));
        table.of(ids).forEach(it -> all.put(it.id(), it));
        return all.values().stream()
                .sorted(Comparator.comparing(Backing::ends).thenComparing(Backing::name))
                .toList();
    }

    /** Of those that somebody told of; what is only known has a name while its initiative has it. */
    Map<UUID, String> told(Collection<UUID> ids) {
        return table.names(ids);
    }

    /** Phase I tells the year until which a policy holds: to its last day. */
    private static Stream<Backing> policies(UUID initiative, JsonNode hypothesis) {
        return hypothesis
                .path("policies")
                .valueStream()
                .filter(it -> it.path("validUntil").isNumber())
                .map(it -> Backing.known(
                        initiative, Kind.POLICY, it.path("name").asString(), lastDay(it.path("validUntil"))));
    }

    private static LocalDate lastDay(JsonNode year) {
        return LocalDate.of(year.asInt(), Month.DECEMBER, LAST_DAY);
    }

    private Stream<Backing> governments(Initiative initiative) {
        return terms.current().in(initiative.territory()).stream()
                .map(it -> Backing.known(initiative.id(), Kind.GOVERNMENT, it.government(), it.next(calendar.today())));
    }

    /** It ends soon, and nobody has said what is prepared. What has ended already is too late to prepare. */
    boolean due(Backing it) {
        return it.prepared() == null
                && !calendar.past(it.ends())
                && !it.ends().minusMonths(months.number()).isAfter(calendar.today());
    }
}
