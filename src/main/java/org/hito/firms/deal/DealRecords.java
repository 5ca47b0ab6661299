package org.hito.firms.deal;

import static org.hito.audit.Comparison.NOTHING;
import static org.hito.audit.record.ReadRule.TEAM;

import java.util.List;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.TrailedRows;
import org.springframework.stereotype.Component;

/** Declares the results of encounters: deals, and contacts that firms agreed to continue. */
@Component
class DealRecords implements RecordDeclaration {

    private static final String ENCOUNTER = "encounter";

    private final TrailedRows rows;

    DealRecords(TrailedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(
                RecordType.of("deal", "encounter_deal")
                        .readableBy(TEAM)
                        .events(
                                "business.deal-corrected",
                                "business.deal-recorded",
                                "business.deal-removed",
                                "business.sales-told")
                        .keepsOrganisation("seller", "buyer")
                        .address("/deals/{id}")
                        .titledByNameOf("encounter", "encounter")
                        .comparedBy(this::comparisons),
                RecordType.of("agreed-contact", "encounter_contact")
                        .readableBy(TEAM)
                        .events("business.contact-agreed", "business.contact-corrected", "business.contact-removed")
                        .keepsOrganisation("firm", "other")
                        .address("/agreed-contacts/{id}")
                        .titledByNameOf("encounter", "encounter"));
    }

    private List<Comparison> comparisons() {
        return List.of(
                came(
                                DealTrail.DEAL,
                                Set.of(
                                        "business.deal-recorded",
                                        "business.sales-told",
                                        "business.deal-corrected",
                                        "business.deal-removed"),
                                """
                                'seller', t.seller, 'buyer', t.buyer, 'buyerName', t.buyer_name, 'what', t.what, 'amount', t.amount,
                                'currency', t.currency, 'day', t.day) AS "terms:json" FROM encounter_deal t
                                """)
                        .alwaysEntered(),
                // earlier versions did not say which one an entry is about
                came(
                        DealTrail.CONTACT,
                        Set.of("business.contact-agreed", "business.contact-corrected", "business.contact-removed"),
                        """
                        'firm', t.firm, 'other', t.other, 'otherName', t.other_name, 'agreed', t.agreed) AS "terms:json" FROM encounter_contact t
                        """));
    }

    private Comparison came(String kind, Set<String> events, String terms) {
        return new Comparison(
                        kind,
                        events,
                        List.of(ENCOUNTER, kind),
                        List.of(DealTrail.TERMS),
                        Match.LAST,
                        rows.of(
                                "/encounters/{id}",
                                ENCOUNTER,
                                "SELECT t.id AS " + kind + ", t.encounter, e.initiative, jsonb_build_object(" + terms
                                        + " JOIN encounter e ON e.id = t.encounter"),
                        (event, told) -> told == null && event.endsWith("-removed")
                                ? NOTHING
                                : Reading.unlessErased(event, told))
                .since(DealTrail.TERMS);
    }
}
