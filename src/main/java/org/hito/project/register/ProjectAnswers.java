package org.hito.project.register;

import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Stores the latest answers about criteria and scope from a project's forms (checkboxes, ratings and facts), by key. */
@Component
public class ProjectAnswers {

    /** The key of the id of the earlier project that a proposal repeats. */
    public static final String REPEATS = "repeats";

    private final JdbcClient jdbc;

    ProjectAnswers(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void put(UUID project, Map<String, String> answers) {
        jdbc.sql("""
                        INSERT INTO project_answer (project, key, value)
                        SELECT ?::uuid, * FROM unnest(?::text[], ?::text[])
                        ON CONFLICT (project, key) DO UPDATE SET value = excluded.value
                        """)
                .params(
                        project,
                        answers.keySet().toArray(String[]::new),
                        answers.values().toArray(String[]::new))
                .update();
    }

    public Map<String, String> of(UUID project) {
        return jdbc
                .sql("SELECT key, value FROM project_answer WHERE project = ?")
                .param(project)
                .query((row, n) -> Map.entry(row.getString(1), row.getString(2)))
                .list()
                .stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
