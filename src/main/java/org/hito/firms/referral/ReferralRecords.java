package org.hito.firms.referral;

import java.time.LocalDate;
import java.util.List;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.register.Register;
import org.hito.register.Registers;
import org.hito.register.StoredRow;
import org.hito.workflow.task.Answers;
import org.springframework.context.annotation.Bean;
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
            .amendable("referral", "business.referral-corrected", "business.referral-annulled")
            .identifiedBy("referral", Referral::id)
            .audited("need", "need", Referral::need)
            .audited("institution", "institution", Referral::institution)
            .audited("day", "referred_on", Referral::referredOn)
            .audited("referralNotes", "notes", Referral::notes)
            .audited("referralOutcome", "outcome", Referral::outcome)
            .audited("referralDecidedOn", "decided_on", Referral::decidedOn)
            .audited("amount", "amount", Referral::amount)
            .recordedBy("person");

    /** The outcome has a command of its own. */
    @Bean
    static Register referralRegister(Registers registers, TeamAccess team) {
        return registers
                .of("referral")
                .titledBy("it.institution")
                .listedOn("/needs/{it.need}")
                .writableBy(row -> team.permission(row.initiative()))
                .form("refer-need", "institution", "referredOn", "notes")
                .checkedBy(ReferralRecords::notAfterOutcome);
    }

    private static List<FieldError> notAfterOutcome(StoredRow row, Answers answers) {
        String decided = row.text("decided_on");
        return answers.day("referredOn").stream()
                .filter(it -> !decided.isEmpty() && it.isAfter(LocalDate.parse(decided)))
                .map(it -> FieldError.notAfter("referredOn", LocalDate.parse(decided)))
                .toList();
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(TYPE);
    }
}
