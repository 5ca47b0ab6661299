package org.hito.council.advisory;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.item.SubmittedDocuments;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.springframework.stereotype.Component;

/** Writes the audit entries of a consultation of an advisory council to its initiative's audit log. */
@Component
class OpinionAuditWriter {

    private final AuditLog auditLog;
    private final People people;

    OpinionAuditWriter(AuditLog auditLog, People people) {
        this.auditLog = auditLog;
        this.people = people;
    }

    void asked(OpinionRequest request) {
        Map<String, String> evidence = new LinkedHashMap<>();
        request.papers().forEach(itemDocument -> evidence.put(itemDocument.name(), itemDocument.sha256()));
        auditLog.record(of(request, CouncilAuditEvents.OPINIONS_ASKED)
                .with("body", request.body().toString())
                .with("text", request.text())
                .with("advisers", ids(request.advisers()))
                .with("count", request.advisers().size())
                .with(
                        "institutions",
                        request.advisers().stream()
                                .sorted(Comparator.comparing(it -> it.person().toString()))
                                .map(Adviser::institution)
                                .toList())
                .with(
                        "posts",
                        request.advisers().stream()
                                .sorted(Comparator.comparing(it -> it.person().toString()))
                                .map(it -> it.post() == null ? "" : it.post().name())
                                .toList())
                .with("askedAt", request.askedAt().toString())
                .with("deadline", request.deadline().toString())
                .with("papers", SubmittedDocuments.of(request.papers()))
                .evidence(evidence));
    }

    void given(OpinionRequest request, Adviser adviser, Adviser.Answer answer) {
        auditLog.record(of(request, CouncilAuditEvents.OPINION_GIVEN)
                .with("seat", adviser.seat().toString())
                .with("institution", adviser.institution())
                .with("post", adviser.post() == null ? null : adviser.post().name())
                .with("opinion", answer.opinion().name())
                .with("grounds", answer.grounds())
                .with("givenAt", answer.at().toString()));
    }

    void closed(OpinionRequest request, OpinionRequest.End end) {
        List<Adviser> missing = request.missing();
        auditLog.record(of(
                        request,
                        missing.isEmpty()
                                ? CouncilAuditEvents.CONSULTATION_CLOSED
                                : CouncilAuditEvents.CONSULTATION_CLOSED_WITHOUT)
                .with("consultationEnd", end.how().name())
                .with("given", request.given())
                .with("count", request.advisers().size())
                .with("missing", ids(missing))
                .with("names", names(missing))
                .with("grounds", end.grounds())
                .with("closedAt", end.at().toString()));
    }

    void deadlineMoved(OpinionRequest request, Instant deadline) {
        auditLog.record(of(request, CouncilAuditEvents.CONSULTATION_DEADLINE_MOVED)
                .changed("deadline", request.deadline().toString(), deadline.toString()));
    }

    private static AuditEntry of(OpinionRequest request, String event) {
        return AuditEntry.of(AuditStream.initiative(request.initiative()), event)
                .with("request", request.id().toString())
                .with(
                        "project",
                        request.project() == null ? null : request.project().toString())
                .with("title", request.title());
    }

    private static List<String> ids(List<Adviser> advisers) {
        return advisers.stream().map(it -> it.person().toString()).toList();
    }

    private String names(List<Adviser> advisers) {
        Map<UUID, PersonView> known =
                people.all(advisers.stream().map(Adviser::person).toList());
        return advisers.stream()
                .map(it -> {
                    PersonView person = known.get(it.person());
                    return (person == null ? "" : person.displayName()) + " (" + it.institution() + ")";
                })
                .collect(java.util.stream.Collectors.joining(", "));
    }
}
