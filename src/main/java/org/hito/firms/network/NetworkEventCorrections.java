package org.hito.firms.network;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.hito.form.FieldError;
import org.hito.register.StoredRow;
import org.hito.workflow.task.form.Answers;
import org.springframework.stereotype.Component;

/** Keeps a network consistent when one of its meetings or joint activities is corrected or annulled. */
@Component
class NetworkEventCorrections {

    private final FirmNetworkTable table;
    private final NetworkAuditWriter auditLog;

    NetworkEventCorrections(FirmNetworkTable table, NetworkAuditWriter auditLog) {
        this.table = table;
        this.auditLog = auditLog;
    }

    void lock(StoredRow event) {
        table.lock(event.id("network"));
    }

    /** A meeting that changed the rules remains a meeting. */
    List<FieldError> errors(StoredRow row, Answers answers) {
        FirmNetwork network = network(row);
        FirmNetwork.Event event = network.events().stream()
                .filter(it -> it.id().equals(row.id()))
                .findFirst()
                .orElseThrow();
        List<FieldError> errors = new ArrayList<>(answers.notBefore("day", network.foundedOn()));
        answers.day("day")
                .filter(day -> !day.equals(event.day()))
                .ifPresent(day -> event.firms().stream()
                        .flatMap(it -> network.leftOn(it.id().toString()).stream())
                        .min(Comparator.naturalOrder())
                        .filter(day::isAfter)
                        .ifPresent(left -> errors.add(FieldError.notAfter("day", left))));
        if (network.ruled(event)
                && answers.text("kind")
                        .filter(it -> !it.equals(event.kind().name()))
                        .isPresent()) {
            errors.add(new FieldError("kind", "option", Map.of("kind", "changed-rules")));
        }
        return errors;
    }

    /** If the meeting made the current wording, that of the last other meeting, or the first, returns as a new version. */
    void undoRules(StoredRow meeting) {
        FirmNetwork network = network(meeting);
        FirmNetwork.Rules current = network.rules().get(0);
        FirmNetwork.Rules remaining = network.rules().stream()
                .filter(it -> it.version() == 1
                        || it.meeting() != null && !meeting.id().equals(it.meeting()))
                .findFirst()
                .orElseThrow();
        if (!remaining.words().equals(current.words())) {
            FirmNetwork.Rules restored =
                    new FirmNetwork.Rules(current.version() + 1, remaining.words(), current.day(), null);
            table.addRules(network.id(), restored);
            auditLog.rulesChanged(network, restored);
        }
        table.detachRules(network.id(), meeting.id());
    }

    private FirmNetwork network(StoredRow event) {
        return table.find(event.id("network")).orElseThrow();
    }
}
