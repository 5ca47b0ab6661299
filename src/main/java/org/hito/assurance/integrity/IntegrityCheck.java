package org.hito.assurance.integrity;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AccessAuditWriter;
import org.hito.audit.AuditLogVerifier;
import org.hito.audit.AuditLogVerifier.Verdict;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.audit.record.KnownDifferences;
import org.hito.audit.record.PastRecordCheck;
import org.hito.history.AuditDerivedLists;
import org.hito.history.AuditLogBrowser;
import org.hito.initiative.InitiativeAccess;
import org.hito.workflow.history.HistoryCheck;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Runs the tamper checks that an auditor can request: it verifies the audit log's hashes and compares database records
 * with the log. Each check is logged with its result. It fails as long as a record that it covers is known to differ
 * from the log.
 */
@Component
public class IntegrityCheck {

    /** For comparing earlier days; the remaining ones are compared in the background. */
    private static final Duration WHILE_WAITING = Duration.ofSeconds(2);

    /** The result of "Check all". */
    public record Everything(List<Verdict> chains, List<Difference> differences) {}

    private final AuditLogBrowser auditLogBrowser;
    private final InitiativeAccess access;
    private final AuditLogVerifier verifier;
    private final RecordCheck records;
    private final PastRecordCheck pastRecordCheck;
    private final KnownDifferences known;
    private final HistoryCheck history;
    private final AccessAuditWriter accessLog;
    private final ObjectProvider<AuditDerivedLists> lists;

    IntegrityCheck(
            AuditLogBrowser auditLogBrowser,
            InitiativeAccess access,
            AuditLogVerifier verifier,
            RecordCheck records,
            PastRecordCheck pastRecordCheck,
            KnownDifferences known,
            HistoryCheck history,
            AccessAuditWriter accessLog,
            ObjectProvider<AuditDerivedLists> lists) {
        this.auditLogBrowser = auditLogBrowser;
        this.access = access;
        this.verifier = verifier;
        this.records = records;
        this.pastRecordCheck = pastRecordCheck;
        this.known = known;
        this.history = history;
        this.accessLog = accessLog;
        this.lists = lists;
    }

    /**
     * Recomputes the chain of an initiative and compares its records and process steps.
     *
     * @param path what the audit log names as checked
     */
    public Integrity initiative(UUID id, String path) {
        access.visible(id);
        auditLogBrowser.requireAuditor();
        AuditStream stream = AuditStream.initiative(id);
        Verdict chain = verifier.verify(stream);
        records.compare(id);
        records.on(ProcessRecords.timesOf(id));
        Integrity result =
                integrity(chain, known.all(), history.provenSince(id.toString()).orElse(null));
        accessLog.verified(path, result.whole());
        return result;
    }

    /** Recomputes every chain. Records are compared only if some are known to differ, since they may have been restored. */
    public List<Integrity> streams() {
        auditLogBrowser.requireAuditor();
        Map<String, Verdict> chains = new LinkedHashMap<>();
        verifier.verifyAll().forEach(it -> chains.put(it.stream(), it));
        if (!records.last().isEmpty()) {
            records.compare();
        }
        List<Difference> differences = known.all();
        // an inserted record may belong to a stream that has no entries
        differences.forEach(it -> chains.putIfAbsent(it.stream(), new Verdict(it.stream(), 0, List.of(), List.of())));
        Instant since = history.provenSince().orElse(null);
        List<Integrity> results = chains.values().stream()
                .map(it -> integrity(it, differences, it.stream().equals(AuditStream.SYSTEM.name()) ? since : null))
                .toList();
        accessLog.verified("/audit", results.stream().allMatch(Integrity::whole));
        return results;
    }

    /** Compares all records and process steps with the audit log. */
    public List<Difference> records() {
        auditLogBrowser.requireAuditor();
        long start = System.nanoTime();
        records.compare();
        Duration perDay = Duration.ofNanos(System.nanoTime() - start);
        // a cached list must not go on saying that nothing was found
        lists.forEach(AuditDerivedLists::rebuild);
        pastRecordCheck.check(WHILE_WAITING, perDay);
        List<Difference> differences = known.all();
        accessLog.verified("/audit/records", differences.isEmpty());
        return differences;
    }

    /** Recomputes every chain and compares all records. */
    public Everything everything() {
        auditLogBrowser.requireAuditor();
        List<Verdict> chains = verifier.verifyAll();
        List<Difference> differences = records();
        accessLog.verified("/audit", differences.isEmpty() && chains.stream().allMatch(Verdict::whole));
        return new Everything(chains, differences);
    }

    private static Integrity integrity(Verdict chain, List<Difference> known, @Nullable Instant stepsProvenSince) {
        AuditStream stream = new AuditStream(chain.stream());
        return new Integrity(
                chain, known.stream().filter(it -> it.concerns(stream)).toList(), stepsProvenSince);
    }
}
