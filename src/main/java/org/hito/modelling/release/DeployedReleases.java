package org.hito.modelling.release;

import java.util.HashMap;
import java.util.Map;
import org.hito.workflow.engine.ReleaseNumbers;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Maps each Camunda deployment to the model release that it belongs to. */
@Component
class DeployedReleases implements ReleaseNumbers {

    private final JdbcClient jdbc;

    DeployedReleases(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public Map<String, Integer> byDeployment() {
        Map<String, Integer> numbers = new HashMap<>();
        jdbc.sql(
                        "SELECT d.deployment, r.number FROM modelling_deployment d JOIN modelling_release r ON r.id = d.release")
                .query(row -> {
                    numbers.put(row.getString(1), row.getInt(2));
                });
        return numbers;
    }
}
