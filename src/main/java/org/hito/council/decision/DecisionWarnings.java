package org.hito.council.decision;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.record.KnownDifferences;
import org.hito.platform.Ids;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the decisions whose question, ballots, result, conditions or audit log are known to have been changed outside Hito. */
@Component
public class DecisionWarnings {

    private final KnownDifferences known;
    private final JdbcClient jdbc;

    DecisionWarnings(KnownDifferences known, JdbcClient jdbc) {
        this.known = known;
        this.jdbc = jdbc;
    }

    /** The warning by decision id; decisions without one are left out. */
    public Map<UUID, String> of(Collection<Decision> decisions) {
        Set<UUID> changed = changed();
        Map<UUID, String> warnings = new HashMap<>();
        for (Decision decision : decisions) {
            if (changed.contains(decision.id())
                    || changed.contains(decision.item())
                    || known.isBroken(stream(decision))) {
                warnings.put(decision.id(), known.warning());
            }
        }
        return warnings;
    }

    /** The ids that known differences name, and the rounds of the conditions among them. */
    private Set<UUID> changed() {
        Set<UUID> ids = new HashSet<>();
        Set<UUID> conditions = new HashSet<>();
        for (Difference difference : known.current()) {
            difference.ids().values().forEach(it -> Ids.find(it).ifPresent(ids::add));
            difference.subject().ifPresent(ids::add);
            if (difference.kind().equals("condition")) {
                difference.subject().ifPresent(conditions::add);
            }
        }
        if (!conditions.isEmpty()) {
            ids.addAll(jdbc.sql("SELECT round FROM council_condition WHERE id = ANY (?)")
                    .param(conditions.toArray(UUID[]::new))
                    .query((row, n) -> row.getObject(1, UUID.class))
                    .list());
        }
        return ids;
    }

    private static AuditStream stream(Decision decision) {
        Decision.About initiative = decision.initiative();
        return initiative == null ? AuditStream.body(decision.body()) : AuditStream.initiative(initiative.id());
    }
}
