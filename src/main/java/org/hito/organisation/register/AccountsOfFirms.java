package org.hito.organisation.register;

import java.util.List;
import java.util.Set;
import org.hito.audit.TrailedRecords;
import org.hito.audit.record.TrailedRows;
import org.hito.platform.PastMoment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Where the trail holds of which firm somebody is: whoever is made one of another reads what is that one's. */
@Component
class AccountsOfFirms implements TrailedRecords {

    private static final String FIRM = "organisation";

    private final TrailedRows rows;
    private final JdbcClient jdbc;

    AccountsOfFirms(TrailedRows rows, JdbcClient jdbc) {
        this.rows = rows;
        this.jdbc = jdbc;
    }

    @Override
    public List<Kind> kinds() {
        // people are told of as they are today, also on earlier days
        return PastMoment.read() != null
                ? List.of()
                : List.of(
                        firms("SELECT id AS person, organisation FROM person"),
                        // as pages show it, also of earlier days: only where that is something else
                        firms(
                                """
                                SELECT p.id AS person, a.organisation FROM person p LEFT JOIN person_access a ON a.person = p.id
                                WHERE a.organisation IS DISTINCT FROM p.organisation
                                """));
    }

    private Kind firms(String where) {
        return new Kind(
                        "account",
                        Set.of(
                                "identity.person-added",
                                "identity.firm-account-opened",
                                "identity.firm-account-changed"),
                        List.of("person"),
                        List.of(FIRM),
                        Match.COPY,
                        rows.of("/people/{id}", "person", where),
                        new Survivors(jdbc))
                .since(FIRM);
    }
}
