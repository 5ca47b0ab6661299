package org.hito.workflow.engine;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.workflow.WorkflowAuditEvents;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Records the SHA-256 hash of each deployed version of a form, model or decision table in the audit log ("sealing"), and
 * compares the deployments with those hashes. Earlier versions of Hito logged one hash per deployment; deployments that
 * still match it are sealed file by file at the next start.
 */
@Component
class SealedModels implements RecordDeclaration {

    private static final Logger LOG = LoggerFactory.getLogger(SealedModels.class);

    private static final String MODEL = "model";
    private static final String MODELS = "models";
    private static final String DEPLOYMENT = "deployment";
    private static final String SHA256 = "sha256";
    private static final String PAGE = "/versions";
    private static final String ONE = PAGE + "?of=";

    /** The current hash of each file that audit entries name by key and version, as {@link DeployedSources} finds it. */
    private static final String STANDING = """
            SELECT d.deployment_id_ AS deployment, d.key_ || ':' || d.version_ AS model, encode(sha256(b.bytes_), 'hex') AS sha256
            FROM (SELECT key_, version_, deployment_id_, resource_name_ FROM act_re_procdef
              UNION ALL SELECT key_, version_, deployment_id_, resource_name_ FROM act_re_decision_def
              UNION ALL SELECT key_, version_, deployment_id_, resource_name_ FROM act_re_camformdef) d
            JOIN act_re_deployment p ON p.id_ = d.deployment_id_ AND p.name_ = :name
            LEFT JOIN act_ge_bytearray b ON b.deployment_id_ = d.deployment_id_ AND b.name_ = d.resource_name_
            WHERE (CAST(:key AS text) IS NULL OR d.key_ = :key)
              AND (CAST(:deployment AS text) IS NULL OR d.deployment_id_ = :deployment)
            """;

    /** The hash of each whole deployment, calculated as in {@link ModelDeployment}. */
    private static final String TOGETHER = """
            SELECT p.id_, p.source_, encode(sha256(string_agg(
              convert_to(b.name_ || E'\\n' || length(b.bytes_) || E'\\n', 'UTF8') || b.bytes_, ''::bytea ORDER BY b.name_ COLLATE "C")), 'hex') AS sha256
            FROM act_re_deployment p LEFT JOIN act_ge_bytearray b ON b.deployment_id_ = p.id_
            WHERE p.name_ = :name AND p.id_ <> ALL (:but) GROUP BY p.id_, p.source_, p.deploy_time_ ORDER BY p.deploy_time_, p.id_
            """;

    private final JdbcClient jdbc;
    private final AuditLog auditLog;
    private final TransactionTemplate transaction;
    private final JsonMapper json;

    SealedModels(JdbcClient jdbc, AuditLog auditLog, TransactionTemplate transaction, JsonMapper json) {
        this.jdbc = jdbc;
        this.auditLog = auditLog;
        this.transaction = transaction;
        this.json = json;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("model")
                .events(
                        WorkflowAuditEvents.JOB_STUCK,
                        WorkflowAuditEvents.MODEL_DEPLOYED,
                        WorkflowAuditEvents.MODEL_FAILED,
                        WorkflowAuditEvents.MODEL_SEALED,
                        WorkflowAuditEvents.STEP_FAILED)
                .checkedBy(this::others));
    }

    /** @param seq the sequence number of the audit entry that holds the hash */
    private record LoggedHash(String sha256, long seq, String deployment) {}

    /** @param said the hash that the engine's table stored at deployment */
    private record DeploymentHash(
            String deployment,
            @Nullable String said,
            @Nullable String sha256) {}

    /** The version hashes in the audit log, and the deployments that they cover. */
    private record Sealed(Map<String, LoggedHash> models, List<String> deployments) {}

    /** Seals a deployment of the running transaction, whose audit entry cannot be read before the commit. */
    void seal(String deployment) {
        Map<String, String> models = currentHashes(null, deployment).getOrDefault(deployment, Map.of());
        auditLog.record(AuditEntry.of(AuditStream.MODELS, WorkflowAuditEvents.MODEL_SEALED)
                .with("count", models.size())
                .with(DEPLOYMENT, deployment)
                .with(MODELS, models));
    }

    /** Seals the deployments that an earlier version left unsealed, if they still match their audit entries. */
    void sealEarlier() {
        transaction.executeWithoutResult(status -> {
            Map<String, LoggedHash> together = together();
            deploymentHashes(sealed(null).deployments).stream()
                    .filter(it -> it.sha256 != null && together.containsKey(it.sha256))
                    .forEach(it -> seal(it.deployment));
        });
    }

    private List<Difference> others(@Nullable String page) {
        if (PAGE.equals(page)) {
            List<String> sealed = sealed("").deployments;
            return together(sealed, sealed);
        }
        if (page != null && !page.startsWith(ONE)) {
            return List.of();
        }
        String requested = page == null ? null : page.substring(ONE.length());
        Sealed sealed = sealed(requested);
        List<Difference> found = new ArrayList<>();
        Set<String> logged = new HashSet<>();
        Map<String, String> current = new LinkedHashMap<>();
        currentHashes(requested, null).values().forEach(current::putAll);
        sealed.models.forEach((model, entry) -> {
            String now = current.get(model);
            if (!entry.sha256.equals(now)) {
                logged.add(entry.deployment);
                found.add(new Difference(
                        MODEL,
                        Map.of(MODEL, model),
                        SHA256,
                        named(model, entry.sha256),
                        now == null ? null : named(model, now),
                        AuditStream.MODELS.name(),
                        entry.seq,
                        ONE + model));
            }
        });
        if (page == null) {
            found.addAll(together(logged, sealed.deployments));
        }
        return found;
    }

    /**
     * Finds deployments that no longer match their logged hash, where the difference cannot be traced to one file.
     *
     * @param logged deployments to skip, because a difference in one of their files is already reported
     */
    private List<Difference> together(Collection<String> logged, Collection<String> sealed) {
        Map<String, LoggedHash> together = together();
        return deploymentHashes(logged).stream()
                .filter(it -> it.sha256 == null || !together.containsKey(it.sha256))
                .map(it -> {
                    LoggedHash entry = it.said == null ? null : together.get(it.said);
                    return new Difference(
                            MODEL,
                            Map.of(DEPLOYMENT, it.deployment),
                            SHA256,
                            entry == null ? null : entry.sha256,
                            it.sha256,
                            AuditStream.SYSTEM.name(),
                            entry == null ? 0 : entry.seq,
                            sealed.contains(it.deployment) ? null : PAGE);
                })
                .toList();
    }

    /** Adds the model's key and version to the hash, so that a reported difference names them. */
    private String named(String model, String sha256) {
        return json.writeValueAsString(Map.of(model, sha256));
    }

    /** @param requested key and version, or null for all */
    private Sealed sealed(@Nullable String requested) {
        Map<String, LoggedHash> models = new TreeMap<>();
        List<String> deployments = new ArrayList<>();
        readEntries(AuditStream.MODELS, WorkflowAuditEvents.MODEL_SEALED, (seq, data) -> {
            deployments.add(data.path(DEPLOYMENT).asString(""));
            data.path(MODELS).properties().forEach(it -> {
                if (requested == null || requested.equals(it.getKey())) {
                    models.put(
                            it.getKey(),
                            new LoggedHash(
                                    it.getValue().asString(""),
                                    seq,
                                    data.path(DEPLOYMENT).asString("")));
                }
            });
        });
        return new Sealed(models, deployments);
    }

    /** Returns the logged hashes of all whole deployments. */
    private Map<String, LoggedHash> together() {
        Map<String, LoggedHash> all = new HashMap<>();
        readEntries(AuditStream.SYSTEM, WorkflowAuditEvents.MODEL_DEPLOYED, (seq, data) -> {
            String sha256 = data.path(SHA256).asString("");
            all.put(sha256, new LoggedHash(sha256, seq, ""));
        });
        return all;
    }

    /** Skips corrupted entries; the check of their audit stream reports them. */
    private void readEntries(AuditStream stream, String event, BiConsumer<Long, JsonNode> reader) {
        jdbc.sql("""
                        SELECT e.seq, v.data FROM audit_entry e JOIN audit_value v USING (stream, seq)
                        WHERE e.stream = ? AND e.event = ? ORDER BY e.seq
                        """).params(stream.name(), event).query(row -> {
            try {
                reader.accept(row.getLong(1), json.readTree(row.getString(2)));
            } catch (JacksonException spoiled) {
                LOG.warn(
                        "Audit entry {} of the stream {} is not valid JSON and is skipped",
                        row.getLong(1),
                        stream.name());
            }
        });
    }

    /** Returns the SHA-256 of each file, by deployment and then by key and version. A missing file has no hash. */
    private Map<String, Map<String, String>> currentHashes(@Nullable String requested, @Nullable String deployment) {
        Map<String, Map<String, String>> found = new HashMap<>();
        jdbc.sql(STANDING)
                .param("name", ModelDeployment.NAME)
                .param("key", requested == null ? null : requested.replaceFirst(":[^:]*$", ""))
                .param(DEPLOYMENT, deployment)
                .query(row -> {
                    found.computeIfAbsent(row.getString(DEPLOYMENT), it -> new HashMap<>())
                            .put(row.getString(MODEL), Objects.requireNonNullElse(row.getString(SHA256), ""));
                });
        return found;
    }

    /** @param but the deployments to exclude */
    private List<DeploymentHash> deploymentHashes(Collection<String> but) {
        return jdbc.sql(TOGETHER)
                .param("name", ModelDeployment.NAME)
                .param("but", but.toArray(String[]::new))
                .query((row, n) -> new DeploymentHash(row.getString(1), row.getString(2), row.getString(3)))
                .list();
    }
}
