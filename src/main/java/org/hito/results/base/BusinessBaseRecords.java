package org.hito.results.base;

import java.util.List;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.results.ResultAuditEvents;
import org.springframework.stereotype.Component;

/**
 * Declares the record types for a cluster's industry codes and its mercantile register extracts. Their audit entries hold
 * totals only, so all readers of the initiative see them.
 */
@Component
class BusinessBaseRecords implements RecordDeclaration {

    static final String DIGEST =
            "encode(sha256(convert_to(nits::text || cancelled::text || coalesce(lapsed::text, ''), 'UTF8')), 'hex')";

    /** An initiative has one row, which has the initiative's id. */
    static final RecordType<ClusterScope> SCOPE = RecordType.simple(
                    "cluster-scope", "results_cluster_scope", ClusterScope::initiative)
            .readableBy(ReadRule.READERS)
            .shownWithin(BusinessBases.PAGE, "initiative")
            .liveTable("cluster-codes")
            .events(ResultAuditEvents.CLUSTER_CODES_DEFINED)
            .identifiedBy("clusterScope", ClusterScope::initiative)
            .audited("baseCodes", "codes", ClusterScope::codes)
            .audited("baseChambers", "chambers", ClusterScope::chambers);

    static final RecordType<RegisterExtract> EXTRACT = RecordType.simple(
                    "register-extract", "results_extract", RegisterExtract::initiative)
            .readableBy(ReadRule.READERS)
            .listedOn(BusinessBases.PAGE)
            .address("/extracts/{id}")
            .titledBy("source")
            .searchable(Searchable.of(
                            "business-base",
                            "(SELECT * FROM results_extract WHERE NOT withdrawn) it",
                            "it.source",
                            "/initiatives/{it.initiative}/business-base")
                    .dated("it.as_of"))
            .liveTable("business-base", "NOT it.withdrawn")
            .events(
                    ResultAuditEvents.EXTRACT_LOADED,
                    ResultAuditEvents.EXTRACT_COMPARED,
                    ResultAuditEvents.EXTRACT_WITHDRAWN)
            .identifiedBy("registerExtract", RegisterExtract::id)
            .audited("baseNumber", "number", RegisterExtract::number)
            .audited("baseAsOf", "as_of", RegisterExtract::asOf)
            .audited("baseSource", "source", RegisterExtract::source)
            .audited("baseCodes", "codes", RegisterExtract::codes)
            .audited("baseChambers", "chambers", RegisterExtract::chambers)
            .audited("baseChambersCounted", "chambers_counted", RegisterExtract::chambersCounted)
            .audited("baseRowsRead", "rows_read", RegisterExtract::rowsRead)
            .audited("baseRowsWithoutNit", "rows_without_nit", RegisterExtract::rowsWithoutNit)
            .audited("baseRowsWithoutCode", "rows_without_code", RegisterExtract::rowsWithoutCode)
            .audited("baseRowsOtherStatus", "rows_other_status", RegisterExtract::rowsOtherStatus)
            .audited("baseFirms", "firms", RegisterExtract::firms)
            .audited("baseParticipating", "participating", RegisterExtract::participating)
            .audited("baseComparedWith", "compared_with", RegisterExtract::comparedWith)
            .audited("baseNewFirms", "new_firms", RegisterExtract::newFirms)
            .audited("baseClosedFirms", "closed_firms", RegisterExtract::closedFirms)
            .audited("baseWithdrawn", "withdrawn", RegisterExtract::withdrawn)
            .audited("baseDigest", "CASE WHEN digest = " + DIGEST + " THEN digest ELSE '' END", RegisterExtract::digest)
            .audited("baseNotRenewed", "not_renewed", RegisterExtract::notRenewed)
            .audited("baseCiiuRevision", "ciiu_revision", RegisterExtract::ciiuRevision)
            .audited("baseComparedRevision", "compared_revision", RegisterExtract::comparedRevision)
            .audited("baseActiveStatuses", "active_statuses", RegisterExtract::activeStatuses);

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(SCOPE, EXTRACT);
    }
}
