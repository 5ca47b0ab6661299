package org.hito.creation.revision;

import java.util.List;
import java.util.Set;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.audit.HistoryEntry;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.EntryLinks;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.PageFiles;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.RetentionClass;
import org.hito.creation.CreationAuditEvents;
import org.springframework.stereotype.Component;

/** Declares the audit events, the retention and the tamper check of strategy revisions and their submissions. */
@Component
class RevisionRecords implements RecordDeclaration {

    private static final String REVISION = "strategy-revision";
    private static final String SUBMISSION = "revision-submission";
    private static final String ID = "strategyRevision";
    private static final String LIST = "/initiatives/{id}/strategy-revisions";
    private static final String FILES = "SELECT s.content" + RevisionSubmissions.FROM
            + "WHERE r.initiative = CAST(:id AS uuid) AND r.id::text = :revision";

    static final RecordType<StrategyRevision> TYPE = RecordType.simple(
                    REVISION, "creation_revision", StrategyRevision::initiative)
            .readableBy(ReadRule.TEAM)
            .listedOn(LIST)
            .notSearchable("The search finds its initiative, and the decision on it")
            .events(
                    CreationAuditEvents.REVISION_OPENED,
                    CreationAuditEvents.REVISION_STEPS_CHOSEN,
                    CreationAuditEvents.REVISION_DISCARDED,
                    CreationAuditEvents.REVISION_ENDED)
            .events(
                    ReadRule.READERS,
                    CreationAuditEvents.REVISION_SUBMITTED,
                    CreationAuditEvents.REVISION_RECALLED,
                    CreationAuditEvents.REVISION_RETURNED,
                    CreationAuditEvents.REVISION_APPROVED,
                    CreationAuditEvents.REVISION_REJECTED)
            .identifiedBy(ID, StrategyRevision::id)
            .audited("number", "number", StrategyRevision::number)
            .audited("revisionModel", "definition", StrategyRevision::definition)
            .audited("revisionSteps", "steps", RevisionTable::storedSteps)
            .audited("revisionStatus", "status", StrategyRevision::status)
            .audited("item", "item", StrategyRevision::item)
            .audited("openedAt", "opened_at", StrategyRevision::openedAt)
            .audited("endedAt", "ended_at", StrategyRevision::endedAt);

    private final AuditedRows rows;

    RevisionRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(
                TYPE.otherLinks(RevisionRecords::links)
                        .shownOn(PageContent.initiative(LIST, REVISION, SUBMISSION))
                        .shownOn(PageContent.initiative(LIST + "/{revision}", REVISION, SUBMISSION))
                        .shownOn(
                                PageContent.initiative(LIST + "/{revision}/submissions/{number}", REVISION, SUBMISSION))
                        .shownOn(PageContent.initiative("/initiatives/{id}/document", REVISION, SUBMISSION))
                        .shownOn(PageContent.initiative("/initiatives/{id}/map", REVISION, SUBMISSION)),
                RecordType.of(SUBMISSION, "creation_revision_submission")
                        .retainedAs(RetentionClass.DECISIONS)
                        .shownOn(PageContent.attached("/rounds/{id}", SUBMISSION))
                        .files(PageFiles.onPage(LIST + "/{revision}", FILES))
                        .files(PageFiles.onPage(LIST + "/{revision}/submissions/{number}", FILES))
                        .comparedBy(() -> List.of(submissions())));
    }

    private static List<EntryLinks.Link> links(HistoryEntry entry) {
        return new AuditStream(entry.stream())
                .initiative()
                .flatMap(initiative ->
                        EntryLinks.id(entry, ID).map(it -> StrategyRevision.listPath(initiative) + "/" + it))
                .map(it -> List.of(new EntryLinks.Link("strategy-revisions", it)))
                .orElse(List.of());
    }

    private Comparison submissions() {
        return new Comparison(
                SUBMISSION,
                Set.of(CreationAuditEvents.REVISION_SUBMITTED),
                List.of(ID, "item"),
                List.of("submission", "submittedAt", "sha256"),
                Comparison.Match.EACH,
                rows.of(LIST, "initiative", """
                SELECT r.id AS "strategyRevision", r.initiative, s.item, s.number AS submission, s.at AS "submittedAt",
                  encode(sha256(convert_to(s.content, 'UTF8')), 'hex') AS sha256
                """ + RevisionSubmissions.FROM));
    }
}
