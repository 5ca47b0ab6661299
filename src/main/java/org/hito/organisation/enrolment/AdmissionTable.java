package org.hito.organisation.enrolment;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * SQL access for checking firms' eligibility. It mainly handles the enrolments created automatically when a firm is
 * entered in one of an initiative's forms, rather than proposed to the director.
 */
@Component
class AdmissionTable {

    private final JdbcClient jdbc;
    private final EnrolmentTable enrolments;

    AdmissionTable(JdbcClient jdbc, EnrolmentTable enrolments) {
        this.jdbc = jdbc;
        this.enrolments = enrolments;
    }

    /** In how many other initiatives a firm participates or is proposed, and whether it has declared a primary one. */
    record OtherInitiatives(UUID organisation, int initiatives, boolean identified) {}

    Map<UUID, OtherInitiatives> otherInitiatives(UUID initiative, Collection<UUID> organisations) {
        return jdbc
                .sql("""
                        SELECT o.id AS organisation,
                          (SELECT count(DISTINCT initiative) FROM enrolment WHERE organisation = o.id AND initiative <> :initiative
                            AND status IN ('REQUESTED', 'ENROLLED', 'TO_DECIDE')) AS initiatives,
                          EXISTS (SELECT 1 FROM organisation_identity WHERE organisation = o.id) AS identified
                        FROM organisation o WHERE o.id = ANY (:organisations)
                        """)
                .param("initiative", initiative)
                .param("organisations", organisations.toArray(UUID[]::new))
                .query(OtherInitiatives.class)
                .list()
                .stream()
                .collect(Collectors.toMap(OtherInitiatives::organisation, it -> it));
    }

    /** Stores the verdict on a firm that a form named, replacing the previous one. */
    void storeVerdict(Enrolment it) {
        jdbc.sql("DELETE FROM enrolment WHERE initiative = ? AND organisation = ? AND NOT proposed"
                        + " AND status IN ('INCOMPLETE', 'NOT_ELIGIBLE', 'TO_DECIDE')")
                .params(it.initiative(), it.organisation())
                .update();
        enrolments.add(it);
        jdbc.sql("UPDATE enrolment SET proposed = false, reasons = ?, decision_table = ? WHERE id = ?")
                .param(it.reasons().toArray(String[]::new))
                .param(it.decisionTable())
                .param(it.id())
                .update();
    }

    /** Deletes the negative verdicts from forms that a proposal supersedes. */
    void deleteSuperseded(UUID initiative, UUID organisation) {
        jdbc.sql("DELETE FROM enrolment WHERE initiative = ? AND organisation = ? AND NOT proposed"
                        + " AND status IN ('INCOMPLETE', 'NOT_ELIGIBLE')")
                .params(initiative, organisation)
                .update();
    }

    /** The firm's failed enrolments from forms, in open initiatives. */
    List<Enrolment> waiting(UUID organisation) {
        return jdbc.sql(
                        EnrolmentTable.SELECT
                                + " JOIN initiative_view i ON i.id = e.initiative WHERE e.organisation = ? AND NOT e.proposed"
                                + " AND e.status IN ('INCOMPLETE', 'NOT_ELIGIBLE') AND i.status <> 'CLOSED' ORDER BY e.requested_at, e.id")
                .param(organisation)
                .query(EnrolmentTable.ROW)
                .list();
    }

    /** The firm's proposals that the rules rejected and nobody has repeated, in open initiatives. */
    List<Enrolment> rejectedProposals(UUID organisation) {
        return jdbc.sql(EnrolmentTable.SELECT + """
                                 JOIN initiative_view i ON i.id = e.initiative WHERE e.organisation = ? AND e.proposed
                                  AND e.status IN ('INCOMPLETE', 'NOT_ELIGIBLE') AND i.status <> 'CLOSED'
                                  AND NOT EXISTS (SELECT 1 FROM enrolment n WHERE n.initiative = e.initiative
                                    AND n.organisation = e.organisation AND n.requested_at > e.requested_at)
                                ORDER BY e.requested_at, e.id
                                """)
                .param(organisation)
                .query(EnrolmentTable.ROW)
                .list();
    }

    /** The firm's enrolments as a participant in open initiatives. */
    List<Enrolment> participating(UUID organisation) {
        return jdbc.sql(EnrolmentTable.SELECT
                        + " JOIN initiative_view i ON i.id = e.initiative WHERE e.organisation = ? AND e.status IN ('ENROLLED', 'TO_DECIDE')"
                        + " AND i.status <> 'CLOSED' ORDER BY e.requested_at, e.id")
                .param(organisation)
                .query(EnrolmentTable.ROW)
                .list();
    }

    /** Stores a new verdict of the rules. */
    void updateVerdict(UUID id, EnrolmentStatus status, List<String> reasons, String decisionTable) {
        jdbc.sql("UPDATE enrolment SET status = ?, reasons = ?, decision_table = ? WHERE id = ?")
                .param(status.name())
                .param(reasons.toArray(String[]::new))
                .param(decisionTable)
                .param(id)
                .update();
    }

    /** Stores a new verdict on a firm that the rules had admitted. */
    void updateAdmission(Enrolment it) {
        jdbc.sql("UPDATE enrolment SET status = ?, reasons = ?, decision_table = ?, chain_link = ? WHERE id = ?")
                .param(it.status().name())
                .param(it.reasons().toArray(String[]::new))
                .param(it.decisionTable())
                .param(Objects.toString(it.chainLink(), null))
                .param(it.id())
                .update();
    }

    /** Older enrolments that were never checked against the rules. */
    List<Enrolment> unchecked() {
        return jdbc.sql(EnrolmentTable.SELECT
                        + " WHERE e.status = 'TO_DECIDE' AND e.decision_table IS NULL ORDER BY e.requested_at, e.id")
                .query(EnrolmentTable.ROW)
                .list();
    }

    /** @param reason what the stored verdict says against the municipality; empty for nothing */
    record Located(UUID initiative, @Nullable String municipality, String reason) {}

    /** The municipalities of the firms that have a verdict in an open initiative. */
    List<Located> municipalities() {
        return jdbc.sql("""
                        SELECT DISTINCT e.initiative, o.municipality,
                          coalesce((SELECT min(r) FROM unnest(e.reasons) AS r WHERE r IN (?, ?)), '') AS reason
                        FROM enrolment e JOIN organisation o ON o.id = e.organisation JOIN initiative_view i ON i.id = e.initiative
                        WHERE e.status IN ('ENROLLED', 'TO_DECIDE', 'INCOMPLETE', 'NOT_ELIGIBLE') AND i.status <> 'CLOSED'
                        """)
                .params(Eligibility.OUTSIDE_REGION, Eligibility.MUNICIPALITY_UNKNOWN)
                .query(Rows.of(Located.class))
                .list();
    }
}
