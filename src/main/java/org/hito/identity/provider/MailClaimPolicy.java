package org.hito.identity.provider;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides which mail address from an identity provider is trustworthy enough to grant a role by. A bare {@code email} claim
 * is never enough, because many providers let people type any address.
 *
 * @param configuredIssuer the provider's {@code issuer-uri}, if it has one
 */
record MailClaimPolicy(@Nullable String configuredIssuer) {

    private static final String GOOGLE = "https://accounts.google.com";

    private static final Pattern ENTRA = Pattern.compile(
            "(?i)https://(?:login\\.microsoftonline\\.(?:com|us)|login\\.partner\\.microsoftonline\\.cn|sts\\.windows\\.net)/([^/]+)(?:/.*)?");

    private static final Pattern TENANT_ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** The tenant that all personal Microsoft accounts share. */
    private static final String CONSUMERS = "9188040d-6c67-4c5b-b112-36a304b66dad";

    static boolean isEntra(@Nullable String address) {
        return address != null && ENTRA.matcher(address).matches();
    }

    /** Whether the settings restrict sign-in to the Entra tenant of one organisation. */
    boolean isSingleTenant() {
        return tenant(configuredIssuer)
                .filter(it -> TENANT_ID.matcher(it).matches() && !it.equals(CONSUMERS))
                .isPresent();
    }

    /** The account's address in lower case, if the provider vouches for it. */
    Optional<String> address(VerifiedAccount account) {
        Optional<String> address = isEntra(account.issuer())
                ? entraAddress(account)
                : account.text("email").filter(it -> is(account, "email_verified", "true"));
        return address.map(it -> it.toLowerCase(Locale.ROOT));
    }

    /** Google also verifies a private account that was made with a work address; only {@code hd} proves the organisation. */
    boolean belongsTo(VerifiedAccount account, String domain) {
        return address(account)
                        .filter(it -> it.endsWith("@" + domain.toLowerCase(Locale.ROOT)))
                        .isPresent()
                && (!account.issuer().equals(GOOGLE) || is(account, "hd", domain));
    }

    /**
     * Entra sends no {@code email_verified}. The administrators of the configured tenant control the addresses of its members. A
     * guest's address counts only with {@code xms_edov}, Entra's optional claim that the owner of the domain is verified.
     */
    private Optional<String> entraAddress(VerifiedAccount account) {
        Optional<String> tenant = tenant(account.issuer());
        if (!isSingleTenant() || !tenant.equals(tenant(configuredIssuer))) {
            return Optional.empty();
        }
        if (account.claims().containsKey("xms_edov")) {
            return account.text("email").filter(it -> is(account, "xms_edov", "true") || is(account, "xms_edov", "1"));
        }
        boolean guest = is(account, "acct", "1")
                || account.text("idp").filter(it -> !tenant(it).equals(tenant)).isPresent();
        return guest ? Optional.empty() : account.text("email").or(() -> account.text("preferred_username"));
    }

    private static Optional<String> tenant(@Nullable String issuer) {
        return Optional.ofNullable(issuer)
                .map(ENTRA::matcher)
                .filter(Matcher::matches)
                .map(it -> it.group(1).toLowerCase(Locale.ROOT));
    }

    private static boolean is(VerifiedAccount account, String claim, String value) {
        Object given = account.claims().get(claim);
        return given != null && value.equalsIgnoreCase(given.toString());
    }
}
