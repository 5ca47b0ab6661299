package org.hito.workflow.engine;

import java.util.List;
import org.flywaydb.core.api.migration.Context;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.init.ScriptUtils;
import org.springframework.stereotype.Component;

/** The first migration. It runs the create scripts from the engine's jar, so that the tables match the engine's version. */
@Component
public class EngineTables extends EngineMigration {

    private static final String FOLDER = "org/camunda/bpm/engine/db/create/activiti.postgres.create.";
    private static final List<String> SCRIPTS = List.of(
            "engine", "history", "identity", "case.engine", "case.history", "decision.engine", "decision.history");

    public EngineTables() {
        super("1", "engine tables");
    }

    @Override
    public void migrate(Context context) throws Exception {
        for (String script : SCRIPTS) {
            ScriptUtils.executeSqlScript(context.getConnection(), new ClassPathResource(FOLDER + script + ".sql"));
        }
        try (var statement = context.getConnection().createStatement()) {
            // the job executor acquires by due date
            statement.execute("CREATE INDEX hito_idx_job_due ON act_ru_job (duedate_)");
        }
    }
}
