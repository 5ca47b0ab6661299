package org.hito.firms.deal;

import java.util.List;
import java.util.Set;
import org.hito.audit.TrailedRecords;
import org.hito.audit.record.TrailedRows;
import org.springframework.stereotype.Component;

/** Where the trail holds what came of encounters: who sold what to whom for how much, and who goes on with whom. */
@Component
class DealRecords implements TrailedRecords {

    private static final String ENCOUNTER = "encounter";

    private final TrailedRows rows;

    DealRecords(TrailedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<Kind> kinds() {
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

    private Kind came(String kind, Set<String> events, String terms) {
        return new Kind(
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
