package org.hito.firms.abroad;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.enrolment.Participation;
import org.hito.register.Register;
import org.hito.register.Registers;
import org.hito.workflow.task.FormPrefill;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/** Declares the steps of firms in markets abroad. */
@Component
class MarketStepRecords implements RecordDeclaration {

    static final String RECORDED = "business.market-step";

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
            .events(RECORDED)
            .amendable("market-step", "business.market-step-corrected", "business.market-step-annulled")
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
    static Register marketStepRegister(Registers registers, TeamAccess team, Participation participation) {
        return registers
                .of("market-step")
                .titledBy("(SELECT name FROM organisation_view WHERE id = it.organisation) || ' · ' || it.market")
                .listedOn("/initiatives/{it.initiative}/markets")
                .writableBy(row -> team.permission(row.initiative()))
                .form("record-market-step", "firm=organisation", "market", "stage", "reachedOn", "evidence")
                .prefilledBy(row -> new FormPrefill(
                        null,
                        Map.of(
                                "firms",
                                participation.options(row.initiative()),
                                "markets",
                                RecordMarketStep.markets())));
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(TYPE);
    }
}
