package org.hito.identity.provider;

import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.hito.identity.Role;
import org.jspecify.annotations.Nullable;

/**
 * Whom a provider says to be this or that, has the role.
 *
 * @param role null where the rule lets in and gives none
 * @param claim what the provider says; points lead into it, as in {@code realm_access.roles}
 * @param value what it has to be, or to have among others
 */
record RoleRule(@Nullable Role role, String claim, String value) {

    /** Not a claim: the domain of a mail address that the provider has verified. */
    static final String MAIL_DOMAIN = "mail-domain";

    private static final String ANY = "*";

    boolean fits(ProvenAccount account, AddressTrust trust) {
        if (claim.equals(MAIL_DOMAIN)) {
            return trust.belongsTo(account, value);
        }
        if (usesAddress()) {
            return trust.address(account).filter(value::equalsIgnoreCase).isPresent();
        }
        return said(account.claims()).filter(this::is).isPresent();
    }

    /** Whether the rule relies on a mail address, which counts only if the provider vouches for it. */
    boolean usesAddress() {
        return claim.equals(MAIL_DOMAIN) || (claim.equals("email") && !value.equals(ANY));
    }

    /** A claim whose own name has points, as addresses have, is found too. */
    private Optional<Object> said(Map<String, Object> claims) {
        if (claims.containsKey(claim)) {
            return Optional.ofNullable(claims.get(claim));
        }
        Object found = claims;
        for (String part : Arrays.asList(claim.split("\\."))) {
            found = found instanceof Map<?, ?> inner ? inner.get(part) : null;
        }
        return Optional.ofNullable(found);
    }

    private boolean is(Object said) {
        return value.equals(ANY)
                || (said instanceof Collection<?> many
                        ? many.stream().anyMatch(it -> value.equals(String.valueOf(it)))
                        : value.equals(String.valueOf(said)));
    }

    @Override
    public String toString() {
        return claim + "=" + value;
    }
}
