package org.hito.creation.check;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.council.rule.RuleMessage;
import org.hito.initiative.Phase;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the results of the automatic checks that run before an initiative submits a phase to the council. The table
 * has the latest result per kind of check and submission; the audit log has all results.
 */
@Component
public class PhaseChecks {

    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final AuditLog auditLog;

    PhaseChecks(JdbcClient jdbc, JsonMapper json, AuditLog auditLog) {
        this.jdbc = jdbc;
        this.json = json;
        this.auditLog = auditLog;
    }

    /** Stores and logs each result whose verdict or figures have changed. */
    void save(UUID initiative, Phase phase, int round, List<CheckResult> results) {
        List<String> stored = findings(initiative, phase, round);
        for (CheckResult result : results) {
            String finding = json.writeValueAsString(result.check());
            if (!stored.contains(finding)) {
                save(initiative, phase, round, result.check(), finding, result.inputs());
            }
        }
    }

    private void save(UUID initiative, Phase phase, int round, PhaseCheck check, String finding, Object inputs) {
        jdbc.sql("""
                        INSERT INTO creation_check (initiative, phase, round, kind, finding) VALUES (?, ?, ?, ?, ?)
                        ON CONFLICT (initiative, phase, round, kind) DO UPDATE SET finding = excluded.finding
                        """)
                .params(initiative, phase.name(), round, check.kind().name(), finding)
                .update();
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), SharedAuditEvents.INITIATIVE_CHECK_COMPLETED)
                .with("check", check.kind().name())
                .with("phase", phase.name())
                .with("round", round)
                .with("met", check.met())
                .with("sha256", DigestUtils.sha256Hex(finding))
                .with("inputs", inputs)
                .with("rules", check.rules())
                .with("reasons", check.reasons().stream().map(RuleMessage::key).toList())
                .reference(check.source()));
    }

    public List<PhaseCheck> of(UUID initiative, Phase phase, int round) {
        return findings(initiative, phase, round).stream()
                .map(it -> json.readValue(it, PhaseCheck.class))
                .toList();
    }

    private List<String> findings(UUID initiative, Phase phase, int round) {
        return jdbc.sql(
                        "SELECT finding FROM creation_check WHERE initiative = ? AND phase = ? AND round = ? ORDER BY kind")
                .params(initiative, phase.name(), round)
                .query((row, n) -> row.getString(1))
                .list();
    }

    /** The gaps of the last submission that was checked, up to this one. Empty if the phase was never checked. */
    public Optional<CheckedGaps> lastGaps(UUID initiative, Phase phase, int upToRound) {
        var found = jdbc.sql("""
                        SELECT round, finding FROM creation_check WHERE initiative = ? AND phase = ? AND round <= ?
                        ORDER BY round DESC, kind
                        """)
                .params(initiative, phase.name(), upToRound)
                .query((row, n) -> Map.entry(row.getInt(1), json.readValue(row.getString(2), PhaseCheck.class)))
                .list();
        return found.stream()
                .findFirst()
                .map(Map.Entry::getKey)
                .map(round -> CheckedGaps.of(
                        round,
                        found.stream()
                                .filter(it -> it.getKey().equals(round))
                                .map(Map.Entry::getValue)
                                .toList()));
    }
}
