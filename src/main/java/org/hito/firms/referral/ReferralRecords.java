package org.hito.firms.referral;

import java.util.List;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.springframework.stereotype.Component;

/** Declares referrals, which are as confidential as needs. */
@Component
class ReferralRecords implements RecordDeclaration {

    static final String RECORDED = "business.need-referred";
    static final String UPDATED = "business.referral-updated";

    private static final String WITH_NEED = "business_referral it JOIN business_need n ON n.id = it.need";
    private static final String PAGE = "/needs/{it.need}";

    static final RecordType<Referral> TYPE = RecordType.simple("referral", "business_referral", Referral::initiative)
            .readableBy(ReadRule.TEAM)
            .listedOn("/initiatives/{id}/referrals")
            .address("/referrals/{id}")
            .titledBy("institution")
            .shownOn(PageContent.compared(
                    "/needs/{id}",
                    "SELECT 'initiative:' || initiative, id::text FROM business_referral WHERE need = :id",
                    "referral"))
            .searchable(Searchable.of("referral", WITH_NEED, "it.institution", PAGE)
                    .matching("it.institution || ' ' || coalesce(it.notes, '')")
                    .noting("n.what")
                    .dated("it.referred_on"))
            .liveTable(LiveTable.of("referrals", WITH_NEED, PAGE)
                    .where("it.outcome <> 'ANNULLED'")
                    .initiative("it.initiative")
                    .organisation("n.organisation")
                    .reference("need", "it.need", "n.what")
                    .text("institution", "it.institution")
                    .date("referredOn", "it.referred_on")
                    .code("outcome", "it.outcome", "ReferralOutcome")
                    .date("decidedOn", "it.decided_on")
                    .decimal("amount", "it.amount"))
            .events(RECORDED, UPDATED)
            .identifiedBy("referral", Referral::id)
            .audited("need", "need", Referral::need)
            .audited("institution", "institution", Referral::institution)
            .audited("day", "referred_on", Referral::referredOn)
            .audited("referralNotes", "notes", Referral::notes)
            .audited("referralOutcome", "outcome", Referral::outcome)
            .audited("referralDecidedOn", "decided_on", Referral::decidedOn)
            .audited("amount", "amount", Referral::amount)
            .recordedBy("person");

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(TYPE);
    }
}
