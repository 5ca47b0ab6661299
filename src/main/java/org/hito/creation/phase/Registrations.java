package org.hito.creation.phase;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.hito.workflow.engine.DeployedForms.DeployedForm;
import org.hito.workflow.prefill.FormAnswerSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Stores the answers of an initiative's registration form. */
@Component
@Order(FormAnswerSource.OWN_FORM)
public class Registrations implements FormAnswerSource {

    public static final String FORM = "register-initiative";

    /**
     * @param deployment where the schema of that version is found
     * @param corrections how many versions came before
     * @param correctedBy who wrote this version, or null for the first
     */
    public record StoredRegistration(
            String deployment,
            int formVersion,
            ObjectNode data,
            int corrections,
            @Nullable UUID correctedBy,
            @Nullable Instant correctedAt) {}

    private final JdbcClient jdbc;
    private final JsonMapper json;

    Registrations(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    public void save(UUID initiative, DeployedForm form, ObjectNode data) {
        jdbc.sql("INSERT INTO creation_registration (initiative, deployment, form_version, data) VALUES (?, ?, ?, ?)")
                .params(initiative, form.deployment(), form.version(), data.toString())
                .update();
    }

    public Optional<StoredRegistration> of(UUID initiative) {
        return jdbc.sql("SELECT * FROM creation_registration WHERE initiative = ?")
                .param(initiative)
                .query((row, n) -> new StoredRegistration(
                        row.getString("deployment"),
                        row.getInt("form_version"),
                        (ObjectNode) json.readTree(row.getString("data")),
                        row.getInt("corrections"),
                        row.getObject("corrected_by", UUID.class),
                        instant(row.getTimestamp("corrected_at"))))
                .optional();
    }

    @Override
    public Optional<ObjectNode> given(UUID initiative, String form) {
        return form.equals(FORM) ? of(initiative).map(StoredRegistration::data) : Optional.empty();
    }

    /** Replaces the answers; the previous ones are in the audit log. */
    public void correct(UUID initiative, ObjectNode data, UUID author, Instant at) {
        jdbc.sql("""
                        UPDATE creation_registration
                        SET data = ?, corrections = corrections + 1, corrected_by = ?, corrected_at = ?
                        WHERE initiative = ?
                        """)
                .params(data.toString(), author, Timestamp.from(at), initiative)
                .update();
    }

    private static @Nullable Instant instant(@Nullable Timestamp at) {
        return at == null ? null : at.toInstant();
    }
}
