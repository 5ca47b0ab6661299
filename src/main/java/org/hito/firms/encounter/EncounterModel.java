package org.hito.firms.encounter;

/** The model that goes with an encounter, whose id is its business key. */
public final class EncounterModel {

    public static final String ID = "encounter";

    /** Where it waits for the next day on which firms are asked what they sold. */
    static final String SALES_DUE = "CatchEvent_SalesDue";

    /** It does not take place, or its initiative is over. */
    static final String ENDED = "business.encounter-ended";

    private EncounterModel() {}
}
