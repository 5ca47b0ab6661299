package org.hito.identity;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The configuration properties for API tokens, sessions, account links and passkeys.
 *
 * @param tokenLifetime how long an API token is valid if no expiry is chosen
 * @param tokenMaxLifetime the longest lifetime that can be chosen for an API token
 * @param sessionIdle how long an unused session stays valid
 * @param linkLifetime how long a link for setting a password is valid
 * @param invitationLifetime how long an invitation is valid
 * @param passkeys who is asked for a passkey (OFF, OFFERED or DEMANDED), unless the community page overrides it
 */
@ConfigurationProperties("hito.identity")
public record IdentitySettings(
        @DefaultValue("30d") Duration tokenLifetime,
        @DefaultValue("366d") Duration tokenMaxLifetime,
        @DefaultValue("8h") Duration sessionIdle,
        @DefaultValue("3d") Duration linkLifetime,
        @DefaultValue("14d") Duration invitationLifetime,
        @DefaultValue("OFFERED") PasskeyRule.Use passkeys) {}
