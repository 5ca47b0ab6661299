package org.hito.firms.event;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hito.firms.need.Need;
import org.hito.organisation.register.SurvivingOrganisationSql;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to the planned meetings of firm events, in the order in which they were entered. */
@Component
class MeetingTable {

    /** @param why the planner's reason */
    record Planned(Need.Firm one, Need.Firm other, String why) {}

    private static final Rows<Planned> ROW = Rows.of(Planned.class);

    private final JdbcClient jdbc;

    MeetingTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<Meeting> of(UUID firmEventId) {
        List<Planned> rows = jdbc.sql("""
                        SELECT a.id AS one_id, a.name AS one_name, b.id AS other_id, b.name AS other_name, m.why
                        FROM encounter_meeting m
                        """
                        + SurvivingOrganisationSql.join("a", "m.one")
                        + SurvivingOrganisationSql.join("b", "m.other")
                        + "WHERE m.encounter = ? AND a.id <> b.id ORDER BY m.position")
                .param(firmEventId)
                .query(ROW)
                .list();
        List<Integer> turns = MeetingSlots.of(rows.stream()
                .map(it -> new MeetingSlots.Pair(it.one().id(), it.other().id()))
                .toList());
        return IntStream.range(0, rows.size())
                .mapToObj(it -> new Meeting(
                        turns.get(it),
                        rows.get(it).one(),
                        rows.get(it).other(),
                        rows.get(it).why()))
                .toList();
    }

    /** Deletes a firm's meetings. The remaining ones move to earlier slots. */
    void removeFirm(UUID firmEventId, UUID firm) {
        jdbc.sql("DELETE FROM encounter_meeting WHERE encounter = ? AND ? IN (one, other)")
                .params(firmEventId, firm)
                .update();
    }

    void replace(UUID firmEventId, List<PlanMeetingsForm.Row> rows) {
        jdbc.sql("DELETE FROM encounter_meeting WHERE encounter = ?")
                .param(firmEventId)
                .update();
        for (int i = 0; i < rows.size(); i++) {
            PlanMeetingsForm.Row row = rows.get(i);
            jdbc.sql("INSERT INTO encounter_meeting (encounter, position, one, other, why) VALUES (?, ?, ?, ?, ?)")
                    .params(
                            firmEventId,
                            i,
                            UUID.fromString(row.one()),
                            UUID.fromString(row.other()),
                            Objects.requireNonNullElse(row.why(), ""))
                    .update();
        }
    }
}
