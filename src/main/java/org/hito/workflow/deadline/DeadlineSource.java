package org.hito.workflow.deadline;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;

/**
 * Declares one kind of due date. Implement it in a component of the feature's own package. {@link Deadlines} combines all sources
 * into one statement, and leaves out initiatives that are on hold or closed.
 *
 * <p>Conditions may use the row {@code d}, its initiative {@code i} and the parameters of {@link InitiativeAccess#bind}.
 */
public interface DeadlineSource {

    String NOBODY = "false";

    /** Everybody who sees the initiative. */
    String READERS = InitiativeAccess.SEES_ANY + " AND " + InitiativeAccess.SEEN;

    String TEAM = inTeamAs(TeamRole.values());
    String TEAM_AND_AUDITORS = "(:audit OR " + TEAM + ")";
    String DIRECTOR = inTeamAs(TeamRole.DIRECTOR);
    String DIRECTOR_AND_PROFESSIONAL = inTeamAs(TeamRole.DIRECTOR, TeamRole.PROFESSIONAL);

    /** A permanent constant that the API returns. Its label is {@code deadline.kind.<kind>}. */
    String kind();

    /**
     * Selects the open records, with the columns {@code id} (uuid), {@code day}, {@code title}, {@code path} and {@code initiative}.
     * An index on day and id lets a list stop after its first rows.
     */
    String rows();

    /** The condition that the current user sees the row in the calendar. */
    String readers();

    /** The condition that the row is pending work of the current user. Owners must be readers. */
    String owners();

    /** Whether the current user, who is in no team, can still meet {@link #owners}. */
    default boolean ownedOutsideTeams() {
        return false;
    }

    /** True for the end of a term, which passes without becoming overdue. */
    default boolean expires() {
        return false;
    }

    /** Whether the task list shows a row only from {@link Deadlines#DAYS_AHEAD} days before its day. */
    default boolean waits() {
        return true;
    }

    /** Binds further parameters. All sources share one statement, so the names must be unique. */
    default StatementSpec bind(StatementSpec statement) {
        return statement;
    }

    /** Applies the part of the read rule that SQL cannot express to calendar rows of this source. */
    default List<Deadline> readable(List<Deadline> found) {
        return found;
    }

    /**
     * A user who has none of these roles reads no rows.
     * A few teams narrow the search by their ids. With many, OFFSET makes PostgreSQL check row by row, so it can stop early.
     */
    private static String inTeamAs(TeamRole... roles) {
        return """
                (EXISTS (SELECT 1 FROM %1$s t WHERE t.person = :person AND t.role IN (%2$s))
                 AND (:manyTeams OR cardinality(:teams) > 0 AND d.initiative = ANY (:teams)) AND EXISTS (
                  SELECT 1 FROM %1$s t WHERE t.initiative = d.initiative AND t.person = :person AND t.role IN (%2$s) OFFSET 0))
                """.formatted(
                        Team.TODAY, Stream.of(roles).map(it -> "'" + it + "'").collect(Collectors.joining(", ")));
    }
}
