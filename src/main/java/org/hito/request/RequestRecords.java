package org.hito.request;

import java.util.List;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.RetentionClass;
import org.hito.audit.record.Searchable;
import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.hito.workflow.validation.RequestModel;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Declares the record types for requests (runs of chamber-defined processes) and for the documents with which they were
 * submitted to the council.
 */
@Component
class RequestRecords implements RecordDeclaration {

    /** The audit field {@code request} already names a request for an opinion. */
    static final String ID = "requestId";

    static final RecordType<Request> TYPE = RecordType.simple("request", "request", Request::initiative)
            .readableBy(ReadRule.TEAM)
            .page("/requests/{id}")
            .listedOn("/initiatives/{id}/requests")
            .shownOn(PageContent.list("/audit/requests", "request", "request-paper"))
            .titledBy("reference")
            .searchable(Searchable.of("request", "request it", "it.subject", "/requests/{it.id}")
                    .matching("it.reference || ' ' || it.name || ' ' || it.subject")
                    .noting("it.reference || ' · ' || it.name"))
            .liveTable(LiveTable.of("requests", "request it", "/requests/{it.id}")
                    .initiative("it.initiative")
                    .text("reference", "it.reference")
                    .text("type", "it.type")
                    .text("typeName", "it.name")
                    .text("subject", "it.subject")
                    .person("requester", "it.requester")
                    .time("startedAt", "it.started_at")
                    .code("status", "it.status", "status", RequestStatus.values())
                    .text("outcome", "it.outcome")
                    .time("endedAt", "it.ended_at"))
            .events(
                    RequestAuditEvents.STARTED,
                    RequestAuditEvents.REVISED,
                    RequestAuditEvents.ENDED,
                    RequestAuditEvents.CANCELLED)
            .processes(ReadRule.TEAM, RequestModel.VOTE)
            .with(PublishedEvents.of("request", "/requests/{request}", "request=" + ID)
                    .on("started", RequestAuditEvents.STARTED)
                    .on("ended", RequestAuditEvents.ENDED)
                    .on("cancelled", RequestAuditEvents.CANCELLED))
            .identifiedBy(ID, Request::id)
            .audited("reference", "reference", Request::reference)
            .audited("process", "type", Request::type)
            .audited("requestModel", "definition", Request::definition)
            .audited("requestName", "name", Request::name)
            .audited("requestSubject", "subject", Request::subject)
            .audited("requester", "requester", Request::requester)
            .audited("requestedAt", "started_at", Request::startedAt)
            .audited("requestStatus", "status", Request::status)
            .audited("element", "end_event", Request::endEvent)
            .audited("requestOutcome", "outcome", Request::outcome)
            .audited("endedAt", "ended_at", Request::endedAt)
            .audited("grounds", "grounds", Request::grounds);

    private final Requests requests;
    private final AuditedRows rows;

    RequestRecords(Requests requests, AuditedRows rows) {
        this.requests = requests;
        this.rows = rows;
    }

    @Bean
    static SectionPage requestsSectionPage() {
        return SectionPage.of(InitiativeSection.GOVERNANCE, 15, "requests.title", "/requests")
                .when(SectionPage.Reader::seesWork);
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(
                TYPE.linkedBy(ID, 150, requests::visible),
                RecordType.of("request-paper", "request_paper")
                        .readableBy(ReadRule.UNLESS_RECUSED)
                        .events(RequestAuditEvents.PUT_TO_COUNCIL)
                        .retainedAs(RetentionClass.DECISIONS)
                        .comparedBy(() -> List.of(papers())));
    }

    private Comparison papers() {
        return new Comparison(
                "request-paper",
                Set.of(RequestAuditEvents.PUT_TO_COUNCIL),
                List.of(ID, "item"),
                List.of("number", "submittedAt", "sha256"),
                Comparison.Match.EACH,
                rows.of("/requests/{id}", "page", """
                        SELECT p.request AS "requestId", p.request AS page, r.initiative,
                               p.item, p.number, p.at AS "submittedAt",
                               encode(sha256(convert_to(p.content, 'UTF8')), 'hex') AS sha256
                        FROM request_paper p JOIN request r ON r.id = p.request
                        """));
    }
}
