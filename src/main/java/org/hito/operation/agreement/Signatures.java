package org.hito.operation.agreement;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.identity.People;
import org.hito.operation.OperationAuditEvents;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;

/** Adds a signature to the current version of an agreement, and writes the audit entry. */
@Component
class Signatures {

    private final AgreementTable agreementTable;
    private final Members members;
    private final People people;
    private final AuditLog auditLog;
    private final Clock clock;

    Signatures(AgreementTable agreementTable, Members members, People people, AuditLog auditLog, Clock clock) {
        this.agreementTable = agreementTable;
        this.members = members;
        this.people = people;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    void add(
            UUID initiative,
            UUID organisation,
            String signer,
            LocalDate on,
            boolean onPaper,
            List<String> evidence,
            Map<String, String> hashes) {
        Agreement text = agreementTable
                .last(initiative)
                .orElseThrow(() -> StateConflict.harmless("problem.agreement-nobody-missing"));
        agreementTable.add(new Signature(
                UUID.randomUUID(),
                initiative,
                text.version(),
                organisation,
                signer,
                on,
                onPaper,
                evidence,
                people.current().id(),
                clock.instant()));
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), OperationAuditEvents.AGREEMENT_SIGNED)
                .with("version", text.version())
                .with("organisation", organisation.toString())
                .with("name", members.name(Map.of(), organisation))
                .with("signer", signer)
                .with("signedOn", on.toString())
                .with("onPaper", onPaper)
                .evidence(hashes));
    }
}
