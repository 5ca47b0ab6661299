package org.hito.initiative;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.SearchScope;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;

/** Builds the SQL conditions and parameters that limit a search or a table export to what the current user may see. */
public final class UserAccessScope implements SearchScope {

    /** Up to this many initiatives are listed by id, so that a common word reads no rows of other initiatives. */
    private static final int FEW = 50;

    private static final String IN_TEAM = "SELECT t.initiative FROM " + Team.TODAY + " t WHERE t.person = :person";

    private final List<UnaryOperator<StatementSpec>> bindings = new ArrayList<>();
    private final boolean auditor;
    private final List<UUID> worksIn = new ArrayList<>();
    private final List<UUID> seatedIn = new ArrayList<>();

    public UserAccessScope(JdbcClient jdbc, InitiativeAccess access, boolean auditor) {
        this.auditor = auditor;
        if (auditor) {
            return;
        }
        access.bind(jdbc.sql("""
                        SELECT initiative, true FROM (%s LIMIT :rows) own UNION ALL
                        (SELECT id, false FROM initiative_view
                         WHERE cardinality(:bodies) > 0 AND (body = ANY (:bodies) OR advisory_body = ANY (:bodies)) LIMIT :rows)
                        """.formatted(IN_TEAM))).param("rows", FEW + 1).query(row -> {
            (row.getBoolean(2) ? worksIn : seatedIn).add(row.getObject(1, UUID.class));
        });
        bind(it -> access.bind(it)
                .param("worksIn", worksIn.toArray(UUID[]::new))
                .param("seatedIn", seatedIn.toArray(UUID[]::new)));
    }

    /**
     * The condition that the user may read a row.
     *
     * @param visibility null to apply the rule to the column {@code initiative}
     */
    public String condition(@Nullable Function<SearchScope, String> visibility, ReadRule rule, String initiative) {
        if (auditor) {
            return "true";
        }
        if (visibility != null) {
            return visibility.apply(this);
        }
        return switch (rule) {
            case READERS -> sees(initiative);
            case TEAM -> worksIn(initiative);
            default -> "false";
        };
    }

    @Override
    public String sees(String initiative) {
        String seated = seatedIn.size() > FEW
                ? "(SELECT v.body = ANY (:bodies) OR v.advisory_body = ANY (:bodies) FROM initiative_view v WHERE v.id = %s)"
                        .formatted(initiative)
                : among(initiative, "seatedIn", seatedIn);
        return "(" + worksIn(initiative) + " OR " + seated + ")";
    }

    @Override
    public String worksIn(String initiative) {
        // OFFSET keeps PostgreSQL from loading all of the user's teams first
        return worksIn.size() > FEW
                ? "EXISTS (%s AND t.initiative = %s OFFSET 0)".formatted(IN_TEAM, initiative)
                : among(initiative, "worksIn", worksIn);
    }

    private static String among(String column, String parameter, List<UUID> ids) {
        return ids.isEmpty() ? "false" : column + " = ANY (:" + parameter + ")";
    }

    @Override
    public void bind(UnaryOperator<StatementSpec> parameters) {
        bindings.add(parameters);
    }

    /** Binds a value and returns its placeholder. */
    public String parameter(Object value) {
        String name = "value" + bindings.size();
        bind(it -> it.param(name, value));
        return ":" + name;
    }

    public StatementSpec applyTo(StatementSpec statement) {
        StatementSpec bound = statement;
        for (UnaryOperator<StatementSpec> binding : bindings) {
            bound = binding.apply(bound);
        }
        return bound;
    }
}
