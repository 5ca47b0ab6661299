package org.hito.firms.question;

import java.time.Duration;
import org.hito.organisation.contact.ContactPurpose;

/** The kinds of question sent to firms, each with the consent that a contact needs to receive it by mail. */
public enum FirmQuestionKind {
    NEEDS(10, 90, ContactPurpose.SERVICES),
    OUTCOME(1, 90, ContactPurpose.SERVICES),
    /** Whether it will attend a firm event. It may change its reply until then. */
    INVITATION(20, 366, ContactPurpose.PARTICIPATION),
    /** What it sold as a result of a firm event. */
    SALES(1, 90, ContactPurpose.PARTICIPATION),
    /** When it will pay a charge for a service. */
    PAYMENT(1, 90, ContactPurpose.SERVICES),
    /** Notifies it of the answer to its need, and lets it state further needs. */
    ANSWER(10, 90, ContactPurpose.SERVICES);

    private final int replies;
    private final int days;
    private final ContactPurpose purpose;

    /**
     * @param replies how often one question can be answered: a firm may state several needs, but reports an outcome only
     *     once
     * @param days how long it can be answered (Hito's own choice)
     */
    FirmQuestionKind(int replies, int days, ContactPurpose purpose) {
        this.replies = replies;
        this.days = days;
        this.purpose = purpose;
    }

    public int replies() {
        return replies;
    }

    Duration validity() {
        return Duration.ofDays(days);
    }

    public ContactPurpose purpose() {
        return purpose;
    }
}
