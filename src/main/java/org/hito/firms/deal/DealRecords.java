package org.hito.firms.deal;

import static org.hito.audit.Comparison.NOTHING;
import static org.hito.audit.record.ReadRule.TEAM;

import java.util.List;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.firms.FirmAuditEvents;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.register.SurvivingOrganisationSql;
import org.hito.register.Registers;
import org.hito.register.RowCorrections;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Declares the record types (entity metadata) for firms' sales (deals), and for the follow-ups that firms agreed at a
 * firm event.
 */
@Component
class DealRecords implements RecordDeclaration {

    private static final String ENCOUNTER = "encounter";
    private static final String LIST = "/initiatives/{id}/deals";
    private static final String WITH_ENCOUNTER = "encounter_deal it LEFT JOIN encounter e ON e.id = it.encounter ";
    private static final String INITIATIVE = "coalesce(it.initiative, e.initiative)";
    private static final String PAGE = "/initiatives/{" + INITIATIVE + "}/deals";
    private static final String DEAL_TERMS = """
            'seller', t.seller, 'buyer', t.buyer, 'buyerName', t.buyer_name, 'what', t.what, 'amount', t.amount, 'currency', t.currency, 'day', t.day
            """;

    private final AuditedRows rows;

    DealRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(
                RecordType.of("deal", "encounter_deal")
                        .readableBy(TEAM)
                        .events(
                                FirmAuditEvents.DEAL_CORRECTED,
                                FirmAuditEvents.DEAL_RECORDED,
                                FirmAuditEvents.DEAL_REMOVED,
                                FirmAuditEvents.SALES_TOLD)
                        .events(
                                FirmAuditEvents.DIRECT_DEAL_RECORDED,
                                FirmAuditEvents.DIRECT_DEAL_CORRECTED,
                                FirmAuditEvents.DIRECT_DEAL_REMOVED)
                        .amendable(DealAuditWriter.DEAL, FirmAuditEvents.SALE_CORRECTED, FirmAuditEvents.SALE_ANNULLED)
                        .keepsOrganisation("seller", "buyer")
                        .address("/deals/{id}")
                        .titledBy("coalesce((SELECT name FROM encounter WHERE id = it.encounter), it.what)")
                        .listedOn(LIST)
                        .shownOn(PageContent.initiative(LIST, DealAuditWriter.DEAL))
                        .searchable(Searchable.of("deal", WITH_ENCOUNTER, "it.what", PAGE)
                                .matching("it.what || ' ' || it.buyer_name")
                                .inInitiative(INITIATIVE)
                                .noting("it.buyer_name")
                                .dated("it.day"))
                        .liveTable(liveTable())
                        .comparedBy(this::comparisons),
                RecordType.of("agreed-contact", "encounter_contact")
                        .comparedAs("contact")
                        .readableBy(TEAM)
                        .events(
                                FirmAuditEvents.CONTACT_AGREED,
                                FirmAuditEvents.CONTACT_CORRECTED,
                                FirmAuditEvents.CONTACT_REMOVED)
                        .keepsOrganisation("firm", "other")
                        .address("/agreed-contacts/{id}")
                        .titledByNameOf("encounter", "encounter"));
    }

    @Bean
    static RowCorrections dealRegister(Registers registers, TeamAccess team, DealCorrections corrections) {
        String initiative = "coalesce(it.initiative, (SELECT initiative FROM encounter WHERE id = it.encounter))";
        return registers
                .corrections(DealAuditWriter.DEAL)
                .ownedBy(initiative)
                .titledBy("concat_ws(' · ', (SELECT name FROM organisation_view WHERE id = it.seller), it.what)")
                .listedOn("/initiatives/{" + initiative + "}/deals")
                .writableBy(row -> team.permission(row.initiative()))
                .form(
                        "record-direct-deal",
                        "channel",
                        "seller",
                        "buyer=buyer_name",
                        "what",
                        "amount",
                        "currency",
                        "day")
                .prefilledBy(corrections::options)
                .checkedBy(corrections::errors)
                .beforeSave(corrections::resolveBuyer);
    }

    private static LiveTable liveTable() {
        String from = WITH_ENCOUNTER + SurvivingOrganisationSql.join("s", "it.seller") + "LEFT "
                + SurvivingOrganisationSql.join("b", "it.buyer");
        return LiveTable.of("deals", from, PAGE)
                .initiative(INITIATIVE)
                .code("channel", "coalesce(it.channel, 'EVENT')", "DealChannel")
                .reference("event", "e.id", "e.name")
                .reference("seller", "s.id", "s.name")
                .reference("buyer", "b.id", "coalesce(b.name, it.buyer_name)")
                .text("concept", "it.what")
                .decimal("amount", "it.amount")
                .text("currency", "it.currency")
                .date("date", "it.day");
    }

    private List<Comparison> comparisons() {
        return List.of(
                directDeals(),
                resultComparison(
                                DealAuditWriter.DEAL,
                                Set.of(
                                        FirmAuditEvents.DEAL_RECORDED,
                                        FirmAuditEvents.SALES_TOLD,
                                        FirmAuditEvents.DEAL_CORRECTED,
                                        FirmAuditEvents.DEAL_REMOVED),
                                DEAL_TERMS + ") AS \"terms:json\" FROM encounter_deal t")
                        .alwaysEntered(),
                // entries from earlier versions do not identify the contact
                resultComparison(
                        DealAuditWriter.CONTACT,
                        Set.of(
                                FirmAuditEvents.CONTACT_AGREED,
                                FirmAuditEvents.CONTACT_CORRECTED,
                                FirmAuditEvents.CONTACT_REMOVED),
                        """
                        'firm', t.firm, 'other', t.other, 'otherName', t.other_name, 'agreed', t.agreed) AS "terms:json" FROM encounter_contact t
                        """));
    }

    private Comparison resultComparison(String kind, Set<String> events, String terms) {
        return new Comparison(
                        kind,
                        events,
                        List.of(ENCOUNTER, kind),
                        List.of(DealAuditWriter.TERMS),
                        Match.LAST,
                        rows.of(
                                "/encounters/{id}",
                                ENCOUNTER,
                                "SELECT t.id AS " + kind + ", t.encounter, e.initiative, jsonb_build_object(" + terms
                                        + " JOIN encounter e ON e.id = t.encounter"),
                        DealRecords::loggedTerms)
                .since(DealAuditWriter.TERMS);
    }

    private Comparison directDeals() {
        String query = """
                SELECT t.id AS deal, t.initiative, jsonb_build_object(%s, 'dealChannel', t.channel) AS "terms:json"
                FROM encounter_deal t WHERE t.encounter IS NULL
                """.formatted(DEAL_TERMS);
        return new Comparison(
                        DealAuditWriter.DEAL,
                        Set.of(
                                FirmAuditEvents.DIRECT_DEAL_RECORDED,
                                FirmAuditEvents.DIRECT_DEAL_CORRECTED,
                                FirmAuditEvents.DIRECT_DEAL_REMOVED),
                        List.of(DealAuditWriter.DEAL),
                        List.of(DealAuditWriter.TERMS),
                        Match.LAST,
                        rows.of(LIST, "initiative", query),
                        DealRecords::loggedTerms)
                .since(DealAuditWriter.TERMS)
                .alwaysEntered();
    }

    private static @Nullable Object loggedTerms(String event, @Nullable Object terms) {
        return terms == null && event.endsWith("-removed") ? NOTHING : Reading.unlessErased(event, terms);
    }
}
