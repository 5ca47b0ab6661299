package org.hito.audit.record;

import java.util.function.UnaryOperator;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;

/**
 * Builds the SQL conditions that limit a search or a live table to what the current user may read. A condition may always use the parameters {@code
 * :person} and {@code :bodies}, the bodies in which that person has a seat. Auditors need no condition.
 */
public interface SearchScope {

    /** The condition that the user sees more than the name of the initiative in this column. */
    String sees(String initiative);

    /** The condition that the user is in the team of the initiative in this column. */
    String worksIn(String initiative);

    /** Binds further parameters. All record types share one statement, so a name must mean the same in all of them. */
    void bind(UnaryOperator<StatementSpec> parameters);
}
