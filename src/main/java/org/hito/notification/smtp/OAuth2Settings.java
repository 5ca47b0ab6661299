package org.hito.notification.smtp;

import java.net.URI;
import org.hito.platform.startup.StartupRefused;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * OAuth 2.0 client credentials for signing in to the mail server with XOAUTH2.
 *
 * @param tokenUri the OAuth 2.0 token endpoint for the mail server; HTTPS unless it is on this machine
 * @param clientId the OAuth 2.0 client id
 * @param clientSecret the OAuth 2.0 client secret
 * @param scope the OAuth 2.0 scope; the default is for Microsoft 365
 */
@ConfigurationProperties("hito.mail.oauth2")
record OAuth2Settings(
        @DefaultValue("") String tokenUri,
        @DefaultValue("") String clientId,
        @DefaultValue("") String clientSecret,

        @DefaultValue("https://outlook.office365.com/.default")
        String scope) {

    boolean enabled() {
        return !(tokenUri.isBlank() && clientId.isBlank() && clientSecret.isBlank());
    }

    /** Stops the start if the settings are incomplete or would send the client secret unencrypted. */
    void validate(String mailbox) {
        require(tokenUri, "hito.mail.oauth2.token-uri");
        require(clientId, "hito.mail.oauth2.client-id");
        require(clientSecret, "hito.mail.oauth2.client-secret");
        require(mailbox, "spring.mail.username");
        if (!protectsSecret()) {
            throw new StartupRefused("hito.mail.oauth2.token-uri must be an https:// address, such as"
                    + " https://login.microsoftonline.com/TENANT-ID/oauth2/v2.0/token.");
        }
    }

    private static void require(String value, String setting) {
        if (value.isBlank()) {
            throw new StartupRefused("Sending mail with OAuth 2.0 needs " + setting
                    + ". Set it, or remove all hito.mail.oauth2 settings.");
        }
    }

    private boolean protectsSecret() {
        try {
            URI uri = URI.create(tokenUri);
            return uri.getHost() != null
                    && ("https".equalsIgnoreCase(uri.getScheme())
                            || ("http".equalsIgnoreCase(uri.getScheme()) && LoopbackHosts.is(uri.getHost())));
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    /** Leaves out the client secret. */
    @Override
    public String toString() {
        return "OAuth2Settings[" + clientId + " at " + tokenUri + "]";
    }
}
