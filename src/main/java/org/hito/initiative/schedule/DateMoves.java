package org.hito.initiative.schedule;

import static java.util.stream.Collectors.collectingAndThen;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.initiative.Phase;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.Rows;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the changes of due dates (of milestones, plan actions and pledges) and their reasons from the audit log. No
 * table holds a copy, so they need no erasure, history or tamper check of their own. The caller checks who may read the
 * records.
 */
@Component
public class DateMoves {

    /** The moves in one initiative. Each list starts with the oldest. */
    public record Moves(Map<String, List<DateMove>> byRecord) {

        public static final Moves NONE = new Moves(Map.of());

        /** @param id of a plan action or a pledge */
        public List<DateMove> of(UUID id) {
            return byRecord.getOrDefault(id.toString(), List.of());
        }

        public List<DateMove> ofMilestone(Phase phase) {
            return byRecord.getOrDefault(phase.milestone(), List.of());
        }
    }

    /** JSON pointers into the data of an event. Names in the audit log are permanent. */
    private record Fields(String id, String from, String to) {}

    private static final Fields MILESTONE = new Fields("/milestone", "/planned/before", "/planned/after");

    private static final Map<String, Fields> EVENTS = Map.of(
            SharedAuditEvents.INITIATIVE_GIVEN_TIME_BACK,
            MILESTONE,
            SharedAuditEvents.INITIATIVE_REPLANNED,
            MILESTONE,
            SharedAuditEvents.ACTION_MOVED,
            new Fields("/planAction", "/end/before", "/end/after"),
            SharedAuditEvents.ACTION_CORRECTED,
            new Fields("/planAction", "/actionEnd/before", "/actionEnd/after"),
            SharedAuditEvents.CONTRIBUTION_RESCHEDULED,
            new Fields("/contribution", "/dueBefore", "/due"));

    private record Key(Set<UUID> initiatives) {}

    private record Entry(String stream, String event, Instant at, String data) {}

    private record Parsed(UUID initiative, String id, DateMove move) {}

    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final CommunityCalendar calendar;
    private final MessageSource messages;

    DateMoves(JdbcClient jdbc, JsonMapper json, CommunityCalendar calendar, MessageSource messages) {
        this.jdbc = jdbc;
        this.json = json;
        this.calendar = calendar;
        this.messages = messages;
    }

    public Moves in(UUID initiative) {
        return inAll(Set.of(initiative)).getOrDefault(initiative, Moves.NONE);
    }

    /** An initiative without moves is left out. */
    public Map<UUID, Moves> inAll(Collection<UUID> initiatives) {
        return RequestCache.read(
                new Key(Set.copyOf(initiatives)),
                () -> entries(initiatives).stream()
                        .flatMap(it -> parse(it).stream())
                        .collect(groupingBy(
                                Parsed::initiative,
                                collectingAndThen(
                                        groupingBy(Parsed::id, mapping(Parsed::move, toList())), Moves::new))));
    }

    private List<Entry> entries(Collection<UUID> initiatives) {
        return jdbc.sql("""
                        SELECT stream, event, at,
                          coalesce((SELECT data FROM audit_value v WHERE v.stream = e.stream AND v.seq = e.seq), '{}') AS data
                        FROM audit_entry e
                        WHERE stream = ANY (CAST((SELECT ?) AS text[])) AND event = ANY (CAST((SELECT ?) AS text[])) ORDER BY seq
                        """)
                .param(initiatives.stream()
                        .map(it -> AuditStream.initiative(it).name())
                        .toArray(String[]::new))
                .param(EVENTS.keySet().toArray(String[]::new))
                .query(Rows.of(Entry.class))
                .list();
    }

    /** Empty if the entry's values were erased or damaged, or if the record had no date before. */
    private Optional<Parsed> parse(Entry entry) {
        Fields fields = Objects.requireNonNull(EVENTS.get(entry.event()));
        try {
            JsonNode data = json.readTree(entry.data());
            String id = data.at(fields.id()).asString("");
            LocalDate from = LocalDate.parse(data.at(fields.from()).asString(""));
            LocalDate to = LocalDate.parse(data.at(fields.to()).asString(""));
            LocalDate on = calendar.dayOf(entry.at());
            DateMove move = entry.event().equals(SharedAuditEvents.INITIATIVE_GIVEN_TIME_BACK)
                    ? new DateMove(
                            from,
                            to,
                            on,
                            false,
                            messages.getMessage("moved.after-hold", null, LocaleContextHolder.getLocale()))
                    : new DateMove(
                            from,
                            to,
                            on,
                            from.isBefore(on),
                            data.hasNonNull("grounds") ? data.path("grounds").asString() : null);
            return new AuditStream(entry.stream()).initiative().map(it -> new Parsed(it, id, move));
        } catch (JacksonException | DateTimeException unreadable) {
            return Optional.empty();
        }
    }
}
