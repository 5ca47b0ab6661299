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
 * A network of firms that cooperate for one purpose under their own rules.
 *
 * @param members sorted by name, including former ones
 * @param rules all versions, the current one first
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
        /** It has one firm, which is looking for others. */
        FORMING,
        /** Fewer than two firms are left. */
        ENDED
    }

    /**
     * @param until the date on which it left, or null
     * @param grounds its reason for leaving, if given
     */
    @Schema(name = "NetworkMember")
    public record Member(
            Need.Firm firm,
            LocalDate since,
            @Nullable LocalDate until,
            @Nullable String grounds) {}

    /** @param meeting the meeting that changed the rules; null for the first version, or if that meeting was annulled */
    @Schema(name = "NetworkRules")
    public record Rules(
            int version,
            String words,
            LocalDate day,
            @Nullable UUID meeting) {}

    /**
     * @param words what was agreed or done
     * @param firms the firms that took part
     * @param amount the money involved, in Colombian pesos, or null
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

    /** Returns the current members. */
    public List<Member> current() {
        return members.stream().filter(it -> it.until() == null).toList();
    }

    public List<Member> former() {
        return members.stream().filter(it -> it.until() != null).toList();
    }

    /** Returns the date on which a firm left; empty while it is a member. */
    Optional<LocalDate> leftOn(String firm) {
        List<Member> times = members.stream()
                .filter(it -> it.firm().id().toString().equals(firm))
                .toList();
        return times.stream().anyMatch(it -> it.until() == null)
                ? Optional.empty()
                : times.stream().map(Member::until).filter(Objects::nonNull).max(Comparator.naturalOrder());
    }

    /** Returns the latest meeting or activity in which a firm took part. */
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

    /** Returns the total amount of the joint activities, in pesos. */
    public BigDecimal moved() {
        return events.stream().map(Event::amount).filter(Objects::nonNull).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
