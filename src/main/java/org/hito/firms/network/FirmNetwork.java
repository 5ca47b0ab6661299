package org.hito.firms.network;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.firms.need.Need;
import org.jspecify.annotations.Nullable;

/**
 * Firms with one purpose and rules of their own.
 *
 * @param members by name, also those that left
 * @param rules every wording, the one that holds first
 * @param events newest first
 * @param person who recorded it
 */
public record FirmNetwork(
        UUID id,
        UUID initiative,
        String name,
        String purpose,
        LocalDate foundedOn,
        List<Member> members,
        List<Rules> rules,
        List<Event> events,
        UUID person,
        Instant at) {

    public enum Standing {
        ACTIVE,
        /** One firm looks for others. */
        FORMING,
        /** Fewer than two firms are left. */
        ENDED
    }

    /**
     * @param until day on which it left, or null
     * @param grounds why it left, if it said so
     */
    @Schema(name = "NetworkMember")
    public record Member(Need.Firm firm, LocalDate since, @Nullable LocalDate until, @Nullable String grounds) {}

    /** @param meeting that changed them; null for the first version, and where a meeting was annulled */
    @Schema(name = "NetworkRules")
    public record Rules(int version, String words, LocalDate day, @Nullable UUID meeting) {}

    /**
     * @param words what was agreed or done
     * @param firms that came or took part
     * @param amount money that it moved, in Colombian pesos, or null
     * @param evidence ids of documents of the initiative
     */
    @Schema(name = "NetworkEvent")
    public record Event(
            UUID id,
            NetworkEventKind kind,
            LocalDate day,
            String words,
            List<Need.Firm> firms,
            @Nullable BigDecimal amount,
            List<String> evidence) {

        public boolean meeting() {
            return kind == NetworkEventKind.MEETING;
        }
    }

    @JsonProperty
    public Standing standing() {
        if (current().size() > 1) {
            return Standing.ACTIVE;
        }
        return former().isEmpty() ? Standing.FORMING : Standing.ENDED;
    }

    /** Those that belong to it today. */
    public List<Member> current() {
        return members.stream().filter(it -> it.until() == null).toList();
    }

    public List<Member> former() {
        return members.stream().filter(it -> it.until() != null).toList();
    }

    /** Since when a firm belongs to it no longer, or nothing while it does. */
    Optional<LocalDate> left(String firm) {
        List<Member> times = members.stream()
                .filter(it -> it.firm().id().toString().equals(firm))
                .toList();
        return times.stream().anyMatch(it -> it.until() == null)
                ? Optional.empty()
                : times.stream().map(Member::until).filter(Objects::nonNull).max(Comparator.naturalOrder());
    }

    /** The last thing in which a firm took part, a meeting or another. */
    Optional<Event> last(UUID firm) {
        return events.stream()
                .filter(it -> it.firms().stream().anyMatch(one -> one.id().equals(firm)))
                .max(Comparator.comparing(Event::day));
    }

    /** Whether that meeting changed the rules. */
    public boolean ruled(Event meeting) {
        return rules.stream().anyMatch(it -> meeting.id().equals(it.meeting()));
    }

    public long meetings() {
        return events.stream().filter(Event::meeting).count();
    }

    /** What its members moved together, in pesos. */
    public BigDecimal moved() {
        return events.stream().map(Event::amount).filter(Objects::nonNull).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
