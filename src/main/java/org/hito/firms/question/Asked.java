package org.hito.firms.question;

import java.time.Duration;
import org.hito.organisation.contact.ContactPurpose;

/** What a firm is asked, and for which purpose somebody of it must have agreed to be written to. */
public enum Asked {
    NEEDS(10, 90, ContactPurpose.SERVICES),
    OUTCOME(1, 90, ContactPurpose.SERVICES),
    /** Whether it comes to an encounter; it may change its mind until then. */
    INVITATION(20, 366, ContactPurpose.PARTICIPATION),
    /** What it sold by what began at an encounter. */
    SALES(1, 90, ContactPurpose.PARTICIPATION),
    /** When it pays what it owes for a service. */
    PAYMENT(1, 90, ContactPurpose.SERVICES),
    /** It is told what answers its need, and may say what else it needs. */
    ANSWER(10, 90, ContactPurpose.SERVICES);

    private final int replies;
    private final int days;
    private final ContactPurpose purpose;

    /**
     * @param replies how often one question can be answered: a firm has several needs, and says once what came of an answer
     * @param days in which one can answer (ours)
     */
    Asked(int replies, int days, ContactPurpose purpose) {
        this.replies = replies;
        this.days = days;
        this.purpose = purpose;
    }

    public int replies() {
        return replies;
    }

    Duration lasts() {
        return Duration.ofDays(days);
    }

    public ContactPurpose purpose() {
        return purpose;
    }
}
