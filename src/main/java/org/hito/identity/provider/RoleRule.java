package org.hito.identity.provider;

import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.hito.identity.Role;
import org.jspecify.annotations.Nullable;

/**
 * Grants a role to users whose claim at an identity provider has a given value.
 *
 * @param role null if the rule admits users without granting a role
 * @param claim the claim's name; dots select nested values, as in {@code realm_access.roles}
 * @param value the value that the claim must equal or contain
 */
record RoleRule(@Nullable Role role, String claim, String value) {

    /** Not a claim: the domain of a mail address that the provider has verified. */
    static final String MAIL_DOMAIN = "mail-domain";

    private static final String ANY = "*";

    boolean matches(VerifiedAccount account, MailClaimPolicy trust) {
        if (claim.equals(MAIL_DOMAIN)) {
            return trust.belongsTo(account, value);
        }
        if (usesAddress()) {
            return trust.address(account).filter(value::equalsIgnoreCase).isPresent();
        }
        return claimValue(account.claims()).filter(this::matchesValue).isPresent();
    }

    /** Whether the rule relies on a mail address, which counts only if the provider vouches for it. */
    boolean usesAddress() {
        return claim.equals(MAIL_DOMAIN) || (claim.equals("email") && !value.equals(ANY));
    }

    /** Reads the claim. A claim whose own name contains dots, such as a URL, is found too. */
    private Optional<Object> claimValue(Map<String, Object> claims) {
        if (claims.containsKey(claim)) {
            return Optional.ofNullable(claims.get(claim));
        }
        Object found = claims;
        for (String part : Arrays.asList(claim.split("\\."))) {
            found = found instanceof Map<?, ?> inner ? inner.get(part) : null;
        }
        return Optional.ofNullable(found);
    }

    private boolean matchesValue(Object claimValue) {
        return value.equals(ANY)
                || (claimValue instanceof Collection<?> many
                        ? many.stream().anyMatch(it -> value.equals(String.valueOf(it)))
                        : value.equals(String.valueOf(claimValue)));
    }

    @Override
    public String toString() {
        return claim + "=" + value;
    }
}
