package org.hito.identity;

/** The permanent names of this module's audit events. */
public final class IdentityAuditEvents {

    public static final String COMMUNITY_SETTING_CHANGED = "community.setting-changed";

    /** A value that was stored although nobody changed it. */
    public static final String COMMUNITY_SETTING_STORED = "community.setting-stored";

    public static final String ACCOUNT_JOINED = "identity.account-joined";
    public static final String ACCOUNT_LEFT = "identity.account-left";
    public static final String ADDRESS_RECORDED = "identity.address-recorded";
    public static final String ADMINISTRATOR_RESET = "identity.administrator-reset";
    public static final String CALENDAR_ADDRESS_MADE = "identity.calendar-address-made";
    public static final String CALENDAR_ADDRESS_WITHDRAWN = "identity.calendar-address-withdrawn";
    public static final String FIRM_ACCOUNT_CHANGED = "identity.firm-account-changed";
    public static final String FIRM_ACCOUNT_OPENED = "identity.firm-account-opened";
    public static final String FIRST_ADMINISTRATOR_MADE = "identity.first-administrator-made";
    public static final String INVITATION_WITHDRAWN = "identity.invitation-withdrawn";
    public static final String NEWCOMER_LET_IN = "identity.newcomer-let-in";
    public static final String NEWCOMER_TURNED_AWAY = "identity.newcomer-turned-away";
    public static final String PASSKEY_ADDED = "identity.passkey-added";
    public static final String PASSKEY_REMOVED = "identity.passkey-removed";
    public static final String PASSKEYS_TAKEN = "identity.passkeys-taken";
    public static final String PASSWORD_CHANGED = "identity.password-changed";
    public static final String PASSWORD_LINK_ASKED = "identity.password-link-asked";
    public static final String PASSWORD_LINK_MADE = "identity.password-link-made";
    public static final String PASSWORD_REMOVED = "identity.password-removed";
    public static final String PASSWORD_SET = "identity.password-set";
    public static final String PERSON_ADDED = "identity.person-added";
    public static final String PERSON_CAME = "identity.person-came";
    public static final String PERSON_CHANGED = "identity.person-changed";
    public static final String PERSON_DISABLED = "identity.person-disabled";
    public static final String PERSON_ENABLED = "identity.person-enabled";
    public static final String PERSON_INVITED = "identity.person-invited";
    public static final String ROLE_GIVEN = "identity.role-given";
    public static final String ROLE_GIVEN_BY_RULE = "identity.role-given-by-rule";
    public static final String ROLE_HAD = "identity.role-had";
    public static final String ROLE_TAKEN = "identity.role-taken";
    public static final String ROLE_TAKEN_BY_RULE = "identity.role-taken-by-rule";
    public static final String SERVICE_ACCOUNT_CREATED = "identity.service-account-created";
    public static final String SERVICE_TOKEN_MADE = "identity.service-token-made";
    public static final String SESSIONS_ENDED = "identity.sessions-ended";
    public static final String SIGN_IN_FAILED = "identity.sign-in-failed";
    public static final String SIGN_IN_LINK_SENT = "identity.sign-in-link-sent";
    public static final String SIGN_IN_LINK_USED = "identity.sign-in-link-used";
    public static final String SIGN_IN_THROTTLED = "identity.sign-in-throttled";
    public static final String SIGNED_IN = "identity.signed-in";
    public static final String SIGNED_IN_BY = "identity.signed-in-by";
    public static final String SIGNED_OUT = "identity.signed-out";
    public static final String TOKEN_MADE = "identity.token-made";
    public static final String TOKEN_REVOKED = "identity.token-revoked";

    public static final String DATA_ERASED = "keeping.data-erased";
    public static final String HOLD_LIFTED = "keeping.hold-lifted";
    public static final String HOLD_SET = "keeping.hold-set";

    private IdentityAuditEvents() {}
}
