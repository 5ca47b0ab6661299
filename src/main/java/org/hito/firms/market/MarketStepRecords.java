package org.hito.firms.market;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.firms.FirmAuditEvents;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.enrolment.Participation;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.list.SortKey;
import org.hito.register.Register;
import org.hito.register.Registers;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/** Declares the record type (entity metadata) for the stages that firms reach in foreign markets. */
@Component
class MarketStepRecords implements RecordDeclaration {

    private static final String FIRM_NAME = "(SELECT name FROM organisation_view WHERE id = it.organisation)";

    static final RecordType<MarketStep> TYPE = RecordType.simple(
                    "market-step", "business_market_step", MarketStep::initiative)
            .readableBy(ReadRule.TEAM)
            .searchable(Searchable.of(
                            "market-step",
                            "business_market_step it JOIN organisation o ON o.id = it.organisation",
                            "o.name",
                            "/initiatives/{it.initiative}/markets")
                    .matching(Searchable.ORGANISATION)
                    .noting("it.market")
                    .dated("it.reached_on"))
            .listedOn("/initiatives/{id}/markets")
            .liveTable("market-steps")
            .events(FirmAuditEvents.MARKET_STEP)
            .amendable("market-step", FirmAuditEvents.MARKET_STEP_CORRECTED, FirmAuditEvents.MARKET_STEP_ANNULLED)
            .audited("stage", "stage", MarketStep::stage)
            .audited("day", "reached_on", MarketStep::reachedOn)
            .audited("shown", "evidence", MarketStep::evidence)
            .loggedAs("shown", "evidence")
            .audited(
                    "helped",
                    "help_name",
                    it -> it.help() == null ? null : it.help().name())
            .recordedBy("person")
            .auditedOrganisation("organisation", "organisation", it -> it.firm().id())
            .audited("country", "market", MarketStep::market)
            .logged("firm", it -> it.firm().name())
            .logged("market", it -> MarketStep.name(it.market(), Locale.forLanguageTag("es")));

    @Bean
    static Register<MarketStep> marketStepRegister(
            Registers registers, TeamAccess team, Participation participation, CommunityCalendar calendar) {
        return registers
                .of(TYPE, MarketStep.class)
                .selecting("it.organisation AS firm_id, " + FIRM_NAME + " AS firm_name")
                .writableBy(row -> team.permission(row.initiative()))
                .form("record-market-step", FirmAuditEvents.MARKET_STEP, "firm=organisation")
                .prefilledBy(row -> new FormPrefill(
                        null,
                        Map.of(
                                "firms",
                                participation.options(row.initiative()),
                                "markets",
                                RecordMarketStep.markets())))
                .checkedBy((row, answers) -> answers.notInFuture("reachedOn", calendar))
                .with(it -> it.titledBy(FIRM_NAME + " || ' · ' || it.market"))
                .newestFirst(SortKey.date("reached_on"), SortKey.time("at"))
                .api(
                        "market",
                        "List the progress of firms in foreign markets; a firm's newest entry for a market is its current stage");
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(TYPE);
    }
}
