package org.hito.firms.referral;

import java.time.LocalDate;
import java.util.List;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.firms.FirmAuditEvents;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.register.Register;
import org.hito.register.Registers;
import org.hito.register.StoredRow;
import org.hito.workflow.task.form.Answers;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Declares the record type (entity metadata) for referrals of firms' needs to banks and other institutions. They are as
 * confidential as the needs.
 */
@Component
class ReferralRecords implements RecordDeclaration {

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
            .events(FirmAuditEvents.NEED_REFERRED, FirmAuditEvents.REFERRAL_UPDATED)
            .amendable("referral", FirmAuditEvents.REFERRAL_CORRECTED, FirmAuditEvents.REFERRAL_ANNULLED)
            .audited(Referral.class)
            .recordedBy("person");

    /** A referral is added to a need by {@link ReferNeed}. */
    @Bean
    static Register<Referral> referralRegister(Registers registers, TeamAccess team) {
        return registers
                .of(TYPE, Referral.class)
                .selecting("(SELECT what FROM business_need WHERE id = it.need) AS need_title")
                .selecting(
                        "(SELECT o.name FROM business_need n JOIN organisation_view o ON o.id = n.organisation WHERE n.id = it.need) AS firm_name")
                .writableBy(row -> team.permission(row.initiative()))
                .form("refer-need", FirmAuditEvents.NEED_REFERRED)
                .checkedBy(ReferralRecords::datesInOrder)
                .listedOn(PAGE)
                .with(it -> it.shownOn(PAGE))
                .pages("referral")
                .column("needTitle", it -> it.link(referral -> "/needs/" + referral.need()))
                .api("referral", "List or search the referrals of an initiative, the newest first");
    }

    /** Only the form of the outcome has both dates. A correction is compared with the stored outcome. */
    private static List<FieldError> datesInOrder(StoredRow row, Answers answers) {
        LocalDate referred = answers.day("referredOn").orElse(LocalDate.MIN);
        if (answers.text("outcome").isPresent()) {
            return answers.notBefore("decidedOn", referred);
        }
        String decided = row.text("decided_on");
        return !decided.isEmpty() && referred.isAfter(LocalDate.parse(decided))
                ? List.of(FieldError.notAfter("referredOn", LocalDate.parse(decided)))
                : List.of();
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(TYPE);
    }
}
