package org.hito.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditLogVerifier.Flaw;
import org.hito.audit.AuditLogVerifier.Problem;
import org.hito.audit.AuditLogVerifier.Verdict;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.dao.DataAccessException;

/**
 * Checks that after one value of an audit entry is erased, the others can still be verified. It covers the current
 * format, with one hash per value, and the older one, with a single hash for all values.
 */
class EraseValuesTest {

    private static final ErasureTerms ANA = new ErasureTerms(List.of("Ana Luz", "ana@example.org"), "[borrado]");
    private static final ErasureTerms LUIS = new ErasureTerms(List.of("Luis Mora"), "[borrado]");
    private static final Map<String, Object> VALUES = Map.of(
            "about", Map.of("people", List.of("ANA LUZ", "Luis Mora", "Ana Luzardo")),
            "grounds", "Lo pide Ana Luz (ana@example.org).",
            "vote", "APPROVE",
            "zero", "a\u0000b");

    @TempDir
    Path data;

    private final AuditStream stream = AuditStream.initiative(UUID.randomUUID());
    private TamperableAuditLog auditLog;

    @BeforeEach
    void begin() {
        auditLog = new TamperableAuditLog(data);
        auditLog.recordInLegacyFormat(stream, VALUES);
        AuditEntry today = AuditEntry.of(stream, "test.today");
        for (Map.Entry<String, Object> value : VALUES.entrySet()) {
            today = today.with(value.getKey(), value.getValue());
        }
        auditLog.record(today);
        auditLog.record(stream, "other");
    }

    @AfterEach
    void end() {
        auditLog.close();
    }

    @Test
    void erasedValuesAreReplacedAndTheLogStillVerifies() {
        auditLog.checkpoint();
        assertThat(auditLog.erase(ANA))
                .extracting(EraseValues.Occurrence::seq, EraseValues.Occurrence::fields)
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple(1L, List.of("about", "grounds")),
                        org.assertj.core.groups.Tuple.tuple(2L, List.of("about", "grounds")));
        for (long seq = 1; seq <= 2; seq++) {
            assertThat(auditLog.values(stream, seq))
                    .isEqualTo(
                            "{\"about\":{\"people\":[\"[borrado]\",\"Luis Mora\",\"Ana Luzardo\"]},"
                                    + "\"grounds\":\"Lo pide [borrado] ([borrado]).\",\"vote\":\"APPROVE\",\"zero\":\"a\\u0000b\"}");
        }
        quiet();
        assertThat(auditLog.erase(ANA)).isEmpty();
        assertThat(auditLog.erase(LUIS)).as("also where it is told what stays").hasSize(4);
        assertThat(auditLog.values(stream, 1)).doesNotContain("Luis").contains("APPROVE");
        auditLog.checkpoint();
        quiet();
    }

    @Test
    void retainedEventsKeepTheirText() {
        assertThat(auditLog.erase(ANA, "test.today"))
                .extracting(EraseValues.Occurrence::seq)
                .containsExactly(1L);
        assertThat(auditLog.values(stream, 2)).contains("Ana Luz (");
    }

    @Test
    void valueChangedAfterAnErasureIsDetected() {
        auditLog.erase(ANA);
        auditLog.asOwner(
                "UPDATE audit_value SET data = replace(data, '([borrado])', '') WHERE stream = ? AND seq <= 2",
                stream.name());
        named(new Problem(1, Flaw.VALUE_MISSING), new Problem(2, Flaw.VALUE_MISSING));
    }

    @Test
    void deletedValueRowAndChangedVoteAreDetected() {
        auditLog.asOwner(
                "UPDATE audit_value SET data = replace(data, 'APPROVE', 'REJECT') WHERE stream = ? AND seq = 2",
                stream.name());
        auditLog.asOwner("DELETE FROM audit_value WHERE stream = ? AND seq = 1", stream.name());
        named(new Problem(1, Flaw.VALUE_MISSING), new Problem(2, Flaw.DATA_CHANGED));
    }

    @Test
    void databaseRejectsAnErasureWithoutAnAuditEntry() {
        assertThatThrownBy(() -> auditLog.asApplication("UPDATE audit_value SET data = '{}'"))
                .isInstanceOf(DataAccessException.class);
        assertThatThrownBy(() -> auditLog.asApplication("SELECT audit_erase(ARRAY['" + stream.name()
                        + "'], ARRAY[2::bigint], ARRAY[''::bytea], ARRAY['{}'])"))
                .hasStackTraceContaining("append-only");
        quiet();
    }

    private void quiet() {
        assertThat(auditLog.alarms()).isEmpty();
        assertThat(auditLog.verdicts()).isNotEmpty().allMatch(Verdict::whole);
    }

    private void named(Problem... problems) {
        assertThat(auditLog.verdicts().get(0).problems()).containsExactly(problems);
    }
}
