package org.hito.workflow.task;

/**
 * Builds the SQL that lists a person's open tasks by due date. It reads about as many rows as it returns, because it starts
 * from the person's roles and seats (audience keys), their claimed tasks, or the tasks of the requested initiative.
 */
public final class TaskListSql {

    private static final String MINE = "t.assignee = :person";
    private static final String AVAILABLE = "t.assignee IS NULL";
    private static final String FREE = "(" + MINE + " OR " + AVAILABLE + ")";

    private static final String KEYS = "unnest(CAST((SELECT :keys) AS text[]))";

    /** A role's tasks by due date. The unknown limit makes PostgreSQL use the index, however few rows it expects. */
    private static final String ROWS = """
            (SELECT * FROM inbox_audience a WHERE split_part(a.key, '@', 1) = held.role AND a.due IS NOT NULL %s
              ORDER BY a.due, a.task LIMIT (SELECT NULL::int))""";

    /** A role's tasks on one day, in order. They are few enough to sort before filtering. */
    private static final String OF_DAY = """
            (SELECT * FROM inbox_audience a WHERE split_part(a.key, '@', 1) = held.role %s
              ORDER BY a.due, a.task OFFSET 0)""";

    /** Takes at most one page of tasks per key, and then the first of all these. */
    private static final String OF_ALL = """
            SELECT t.* FROM inbox_task t WHERE t.id IN (%s) ORDER BY t.due_order, t.id LIMIT :rows
            """;

    private static final String BY_KEY = """
            SELECT first.task FROM %s AS wanted (key) CROSS JOIN LATERAL (
              SELECT a.task FROM inbox_audience a JOIN inbox_task t ON t.id = a.task AND %s
              WHERE a.key = wanted.key AND a.due IS NOT NULL %s ORDER BY a.due, a.task LIMIT :rows) AS first
            """;

    /** For a person in too many teams or groups to list, reads each role's tasks until enough of them are the person's. */
    private static final String BY_ROLE = """
            SELECT first.task FROM unnest(CAST((SELECT :roles) AS text[])) AS held (role) CROSS JOIN LATERAL (
              SELECT a.task FROM %s a WHERE (SELECT %s FROM inbox_task t WHERE t.id = a.task) AND %s
              ORDER BY a.due, a.task LIMIT :rows) AS first
            """;

    private static final String OF_FEW = """
            SELECT t.* FROM inbox_task t WHERE t.state = 'OPEN' AND NOT t.held AND %s AND %s %s
              AND EXISTS (SELECT 1 FROM inbox_audience a WHERE a.task = t.id AND %s)
            ORDER BY t.due_order, t.id LIMIT :rows
            """;

    /** Like {@link #OF_FEW}, but sorts first, so that audiences are checked only until the list is full. */
    private static final String OF_MANY = """
            SELECT t.* FROM (SELECT * FROM inbox_task t WHERE t.state = 'OPEN' AND NOT t.held AND %s AND %s
              ORDER BY t.due_order, t.id LIMIT (SELECT NULL::int)) t
            WHERE EXISTS (SELECT 1 FROM inbox_audience a WHERE a.task = t.id AND %s OFFSET 0)
            ORDER BY t.due_order, t.id LIMIT :rows
            """;

    private TaskListSql() {}

    /**
     * Returns the SQL, whose parameters {@code answers} binds.
     *
     * @param ofInitiative only the tasks of {@code :initiative}
     * @param scope claimed tasks, unclaimed tasks, or both
     * @param goesOn only the tasks after {@code :afterDue} and {@code :afterId}
     */
    static String sql(
            Audience.PersonKeys personKeys, boolean ofInitiative, MyTasks.Scope scope, boolean goesOn, int rows) {
        return atMost(rows, sql(personKeys, ofInitiative, scope, goesOn));
    }

    /**
     * Planning these queries takes longer than running them, and PostgreSQL caches a plan only if no parameter would make it
     * cheaper. So the limit is inlined, and the person and the number of keys are hidden in subqueries.
     */
    private static String atMost(int rows, String sql) {
        return sql.replace(":rows", String.valueOf(rows)).replace(":person", "(SELECT :person)");
    }

    private static String sql(
            Audience.PersonKeys personKeys, boolean ofInitiative, MyTasks.Scope scope, boolean goesOn) {
        String which = switch (scope) {
            case MINE -> MINE;
            case AVAILABLE -> AVAILABLE;
            case BOTH -> FREE;
        };
        if (ofInitiative || scope == MyTasks.Scope.MINE) {
            return OF_FEW.formatted(
                    ofInitiative ? "t.initiative = :initiative" : MINE,
                    which,
                    goesOn ? "AND (t.due_order, t.id) > (:afterDue, :afterId)" : "",
                    personKeys.to("a.key"));
        }
        return OF_ALL.formatted(
                first(personKeys, KEYS, ROWS, goesOn ? "AND (a.due, a.task) > (:afterDue, :afterId)" : "", which));
    }

    /** The first {@code :rows} of each key on each of the days from {@code :begins} to {@code :ends}, without those of some forms; most keys have none. */
    static String ofDays(Audience.PersonKeys personKeys) {
        return """
               WITH used AS MATERIALIZED (SELECT key FROM unnest(:keys) AS known (key) WHERE EXISTS (SELECT 1 FROM inbox_audience a
                 WHERE a.key = known.key AND a.due >= :first::timestamptz AND a.due < :last::timestamptz))
               SELECT t.* FROM inbox_task t WHERE t.id IN (
                 SELECT its.task FROM unnest(:begins::timestamptz[], :ends::timestamptz[]) AS one (begins, ends) CROSS JOIN LATERAL (%s) AS its)
               ORDER BY t.due_order, t.id
               """.formatted(first(
                personKeys,
                "used",
                OF_DAY,
                "AND a.due >= one.begins AND a.due < one.ends",
                FREE + " AND t.form <> ALL (:without)"));
    }

    /** The tasks that are {@linkplain TaskRow#createsInitiative part of a creation phase}. */
    static String ofPhases(Audience.PersonKeys personKeys, int rows) {
        String ofPhase = "t.business_key = t.initiative::text";
        String ofOwnTeams = " AND t.business_key = ANY (ARRAY(SELECT split_part(k, '@', 2) FROM " + KEYS + " k))";
        return atMost(
                rows,
                personKeys.inMany()
                        ? OF_MANY.formatted(ofPhase, FREE, personKeys.to("a.key"))
                        : OF_FEW.formatted(ofPhase + ofOwnTeams, FREE, "", personKeys.to("a.key")));
    }

    /**
     * Selects the ids of those due before {@code :dueBefore}: all of them, or at least as many as the cap. A step that was given
     * to somebody counts as their to-do instead, and for a colleague who took it by the to-do's date, up to {@code :until}.
     */
    public static String ids(Audience.PersonKeys personKeys, int cap) {
        String todo = "SELECT 1 FROM inbox_todo d WHERE d.initiative = t.initiative AND d.step = t.form AND NOT d.done";
        String due = "AND a.due < (SELECT CAST(:dueBefore AS timestamptz))";
        String notGiven = first(personKeys, KEYS, ROWS, due, FREE + " AND NOT EXISTS (" + todo + ")");
        return atMost(cap, """
                SELECT DISTINCT task FROM (%s UNION ALL
                  SELECT t.id FROM inbox_task t WHERE %s AND t.state = 'OPEN' AND NOT t.held
                    AND EXISTS (%s AND d.assignee <> t.assignee AND d.due <= (SELECT :until))) AS found
                """.formatted(notGiven, MINE, todo));
    }

    private static String first(Audience.PersonKeys personKeys, String keys, String rows, String on, String which) {
        String byKey = BY_KEY.formatted(keys, which, on);
        return personKeys.inMany()
                ? byKey + " UNION ALL " + BY_ROLE.formatted(rows.formatted(on), which, Audience.HELD.formatted("a.key"))
                : byKey;
    }
}
