package org.hito.firms.event;

/** Constants of the firm event's process model. The business key is the event's id. */
public final class FirmEventModel {

    public static final String ID = "encounter";

    /** The timer that waits for the next sales follow-up. */
    static final String SALES_DUE = "CatchEvent_SalesDue";

    /** The message sent if the event does not take place or its initiative closes. */
    static final String ENDED = "business.encounter-ended";

    private FirmEventModel() {}
}
