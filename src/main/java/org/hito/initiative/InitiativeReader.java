package org.hito.initiative;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.platform.database.IdConditions;
import org.hito.platform.sql.Rows;
import org.hito.platform.sql.StoredEnum;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Reads initiatives with their milestones in one query, whereas the repository needs an extra query per initiative. An
 * invalid status in the database is replaced by the closest one that fits the row, so that the page still opens and can
 * report the tampering.
 */
@Component
class InitiativeReader {

    private static final String READ = """
            SELECT i.*,
              (SELECT coalesce(json_agg(json_build_object('phase', m.phase, 'status', m.status, 'round', m.round,
                  'planned', m.planned, 'decided', m.decided, 'broughtIn', m.brought_in,
                        'undocumented', m.undocumented IS TRUE) ORDER BY m.position), '[]')
                FROM initiative_milestone m WHERE m.initiative = i.id) AS milestones
            FROM initiative i WHERE i.id =
            """;

    private static final Rows<InitiativeRow> ROWS = Rows.of(InitiativeRow.class);

    private final JdbcClient jdbc;

    InitiativeReader(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<Initiative> all(Collection<UUID> ids) {
        if (ids.isEmpty()) {
            return List.of();
        }
        IdConditions.Operand operand = IdConditions.anyOf(ids.toArray(UUID[]::new));
        return jdbc.sql(READ + operand.sql())
                .param(operand.value())
                .query((row, n) -> ROWS.mapRow(row, n).initiative())
                .list();
    }

    private record InitiativeRow(
            UUID id,
            String reference,
            String name,
            String economicActivity,
            String activityName,
            String territory,
            UUID director,
            @Nullable UUID standIn,
            @Nullable LocalDate standInUntil,
            @Nullable UUID body,
            boolean demo,
            Instant registeredAt,
            String status,
            @Nullable String statusBeforeHold,
            @Nullable LocalDate heldUntil,
            @Nullable String phase,
            @Nullable LocalDate launchedOn,
            @Nullable Instant closedAt,
            @Nullable UUID advisoryBody,
            @Nullable Exclusion exclusion,
            List<MilestoneRow> milestones,
            Integer version) {

        Initiative initiative() {
            List<Milestone> known =
                    Stream.of(Phase.values()).map(this::milestone).toList();
            Phase running = phase == null
                    ? null
                    : StoredEnum.find(Phase.class, phase).or(() -> first(known)).orElse(null);
            return new Initiative(
                    id,
                    reference,
                    name,
                    economicActivity,
                    activityName,
                    territory,
                    director,
                    standIn,
                    standInUntil,
                    body,
                    demo,
                    registeredAt,
                    StoredEnum.find(InitiativeStatus.class, status).orElseGet(this::nearest),
                    StoredEnum.find(InitiativeStatus.class, statusBeforeHold).orElse(null),
                    heldUntil,
                    running,
                    launchedOn,
                    closedAt,
                    advisoryBody,
                    exclusion,
                    known,
                    version);
        }

        /** A milestone whose row was deleted counts as undecided. */
        private Milestone milestone(Phase of) {
            return milestones.stream()
                    .filter(it -> it.phase.equals(of.name()))
                    .findFirst()
                    .map(it -> it.milestone(of))
                    .orElseGet(() -> Milestone.planned(of, LocalDate.ofInstant(registeredAt, ZoneOffset.UTC)));
        }

        private InitiativeStatus nearest() {
            if (closedAt != null) {
                return InitiativeStatus.CLOSED;
            }
            if (statusBeforeHold != null) {
                return InitiativeStatus.ON_HOLD;
            }
            return phase == null ? InitiativeStatus.OPERATING : InitiativeStatus.IN_CREATION;
        }

        /** The first phase whose milestone is not approved. */
        private static Optional<Phase> first(List<Milestone> milestones) {
            return milestones.stream()
                    .filter(it -> !it.status().approved())
                    .map(Milestone::phase)
                    .findFirst();
        }
    }

    private record MilestoneRow(
            String phase,
            String status,
            int round,
            LocalDate planned,
            @Nullable Instant decided,
            boolean broughtIn,
            boolean undocumented) {

        Milestone milestone(Phase phase) {
            return new Milestone(
                    phase,
                    StoredEnum.find(MilestoneStatus.class, status).orElse(MilestoneStatus.PENDING),
                    round,
                    planned,
                    decided,
                    broughtIn,
                    undocumented);
        }
    }
}
