package org.hito.notification;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A mail to one recipient, with its delivery state.
 *
 * @param person the recipient, or null for a contact
 * @param contact an organisation's contact without an account, or null
 * @param address an address from the configuration, or null
 * @param id also its Message-ID, so that a repeated delivery can be recognised
 * @param kind the name of a {@link NotificationKind}; {@code SEVERAL} or {@code DAILY} for a mail with several notifications,
 *     {@code CONTACT} for one to a contact, {@code ACCOUNT} for one with an account access link, {@code CHECKPOINT} for one
 *     to an auditor's address
 * @param at when the reported event happened
 * @param lastError why it has not been sent yet, without addresses
 */
public record Mail(
        UUID id,
        @Nullable UUID person,
        @Nullable UUID contact,
        @Nullable String address,
        String kind,
        String language,
        String subject,
        String plain,
        String html,
        @Nullable String calendar,
        Instant at,
        State state,
        int tries,
        Instant nextTry,
        @Nullable String lastError,
        @Nullable Instant sentAt) {

    static final String SEVERAL = "SEVERAL";
    static final String DAILY = "DAILY";
    static final String CONTACT = "CONTACT";
    static final String CHECKPOINT = "CHECKPOINT";
    static final String ACCOUNT = "ACCOUNT";

    /** A rejected mail is retried only on request. */
    public enum State {
        WAITING,
        SENT,
        REFUSED
    }
}
