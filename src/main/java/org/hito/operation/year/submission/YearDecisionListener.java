package org.hito.operation.year.submission;

import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditLog;
import org.hito.council.round.RoundList;
import org.hito.council.round.lifecycle.RoundClosed;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.YearAuditWriter;
import org.hito.operation.year.amendment.AmendmentDecisions;
import org.hito.operation.year.document.YearDocuments;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Applies the council's decision on a plan, amendment or report to the year, in the transaction of the decision. */
@Component
class YearDecisionListener {

    private final OperatingYearRepository operatingYearRepository;
    private final YearDocuments documents;
    private final AuditLog auditLog;
    private final RoundList rounds;
    private final AmendmentDecisions amendments;

    YearDecisionListener(
            OperatingYearRepository operatingYearRepository,
            YearDocuments documents,
            AuditLog auditLog,
            AmendmentDecisions amendments,
            RoundList rounds) {
        this.operatingYearRepository = operatingYearRepository;
        this.documents = documents;
        this.auditLog = auditLog;
        this.amendments = amendments;
        this.rounds = rounds;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(RoundClosed event) {
        documents.ofItem(event.item()).ifPresent(document -> {
            if (amendments.covers(rounds.item(event.item()))) {
                amendments.decided(document, event.outcome(), remarks(event));
            } else {
                decided(document.year(), event);
            }
        });
    }

    private void decided(UUID id, RoundClosed event) {
        OperatingYear operatingYear =
                operatingYearRepository.change(id, it -> it.decided(event.outcome(), remarks(event), event.at()));
        auditLog.record(YearAuditWriter.withState(operatingYear, OperationAuditEvents.YEAR_DECIDED)
                .with("outcome", event.outcome().name())
                .with("item", event.item().toString()));
    }

    private static @Nullable String remarks(RoundClosed event) {
        String remarksText = event.remarks().stream()
                .filter(it -> !it.grounds().isBlank())
                .map(it -> it.institution() + ": " + it.grounds())
                .collect(Collectors.joining("\n"));
        return remarksText.isEmpty() ? null : remarksText;
    }
}
