package org.hito.initiative.list;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.identity.PersonView;
import org.hito.initiative.Exclusion;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Milestone;
import org.hito.initiative.MilestoneStatus;
import org.hito.initiative.Phase;
import org.hito.platform.sql.StoredEnum;
import org.jspecify.annotations.Nullable;

/**
 * A row of the initiative list as read from the database, with its sort key and without the directors' names. A row with an
 * invalid stored status is listed by name only and allows no action.
 */
record InitiativeListRow(
        InitiativeList.Row row,
        String sortName,
        @Nullable UUID standIn,
        @Nullable LocalDate standInUntil) {

    static InitiativeListRow of(ResultSet row, LocalDate today) throws SQLException {
        String phase = row.getString("phase");
        List<Milestone> milestones = milestones(row);
        Phase running = StoredEnum.find(Phase.class, phase).orElse(null);
        InitiativeStatus status =
                StoredEnum.find(InitiativeStatus.class, row.getString("status")).orElse(null);
        boolean spoiled = status == null
                || phase != null && running == null
                || Arrays.stream((String[]) row.getArray("statuses").getArray())
                        .anyMatch(
                                it -> StoredEnum.find(MilestoneStatus.class, it).isEmpty());
        if (status == null || spoiled) {
            status = InitiativeStatus.CLOSED;
            running = null;
        }
        return new InitiativeListRow(
                new InitiativeList.Row(
                        row.getObject("id", UUID.class),
                        row.getString("reference"),
                        row.getString("name"),
                        status,
                        running,
                        row.getObject("director", UUID.class),
                        null,
                        row.getBoolean("demo"),
                        StoredEnum.find(Exclusion.class, row.getString("exclusion"))
                                .orElse(null),
                        row.getTimestamp("registered_at").toInstant(),
                        row.getObject("held_until", LocalDate.class),
                        row.getBoolean("whole") && !spoiled,
                        Initiative.late(status, running == null ? null : milestones.get(running.ordinal()), today),
                        milestones,
                        days(row, "first")),
                row.getString("sort_name"),
                row.getObject("stand_in", UUID.class),
                row.getObject("stand_in_until", LocalDate.class));
    }

    private static List<Milestone> milestones(ResultSet row) throws SQLException {
        String[] statuses = (String[]) row.getArray("statuses").getArray();
        Integer[] rounds = (Integer[]) row.getArray("rounds").getArray();
        List<LocalDate> planned = days(row, "planned");
        @Nullable Timestamp[] decided = (Timestamp[]) row.getArray("decided").getArray();
        Boolean[] broughtIn = (Boolean[]) row.getArray("brought_in").getArray();
        Boolean[] undocumented = (Boolean[]) row.getArray("undocumented").getArray();
        List<Milestone> milestones = new ArrayList<>();
        for (Phase phase : Arrays.copyOf(Phase.values(), statuses.length)) {
            int n = phase.ordinal();
            Timestamp at = decided[n];
            milestones.add(new Milestone(
                    phase,
                    StoredEnum.find(MilestoneStatus.class, statuses[n]).orElse(MilestoneStatus.PENDING),
                    rounds[n],
                    planned.get(n),
                    at == null ? null : at.toInstant(),
                    broughtIn[n],
                    undocumented[n]));
        }
        return List.copyOf(milestones);
    }

    private static List<LocalDate> days(ResultSet row, String column) throws SQLException {
        return Arrays.stream((java.sql.Date[]) row.getArray(column).getArray())
                .map(java.sql.Date::toLocalDate)
                .toList();
    }

    Stream<UUID> directors() {
        return standIn == null ? Stream.of(row.director()) : Stream.of(row.director(), standIn);
    }

    InitiativeList.Row withDirectors(Map<UUID, PersonView> directors) {
        return new InitiativeList.Row(
                row.id(),
                row.reference(),
                row.name(),
                row.status(),
                row.phase(),
                row.director(),
                leader(directors),
                row.demo(),
                row.exclusion(),
                row.registeredAt(),
                row.heldUntil(),
                row.whole(),
                row.late(),
                row.milestones(),
                row.firstPlanned());
    }

    private InitiativeList.@Nullable DirectorNames leader(Map<UUID, PersonView> directors) {
        PersonView director = directors.get(row.director());
        PersonView deputy = standIn == null ? null : directors.get(standIn);
        return director == null
                ? null
                : new InitiativeList.DirectorNames(
                        director.displayName(), deputy == null ? null : deputy.displayName(), standInUntil);
    }
}
