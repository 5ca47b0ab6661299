package org.hito.identity.provider;

import java.util.Map;
import java.util.Optional;
import org.hito.platform.text.InvisibleCharacters;
import org.jspecify.annotations.Nullable;

/**
 * The verified claims of an identity provider about the user who signed in there.
 *
 * @param provider the provider's id in the configuration
 * @param issuer the provider's issuer identifier
 * @param subject the provider's id for the person, which never changes and is never reused
 */
public record VerifiedAccount(String provider, String issuer, String subject, Map<String, Object> claims) {

    static final String GROUPS = "groups";

    private static final int LONGEST_NAME = 120;

    public String displayName() {
        String name = text("name")
                .or(() -> text("preferred_username"))
                .or(() -> text("email"))
                .orElse(subject);
        String plain = name.codePoints()
                .limit(LONGEST_NAME)
                .map(it -> InvisibleCharacters.hasForbiddenInLine(Character.toString(it)) ? ' ' : it)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString()
                .strip();
        return plain.isEmpty() ? subject : plain;
    }

    /** The text by which the person recognises this account among others. */
    public String label() {
        return text("email").or(() -> text("preferred_username")).orElseGet(this::displayName);
    }

    public String username() {
        return text("preferred_username")
                .or(() -> text("email"))
                .orElseGet(this::displayName)
                .replaceAll("@.*", "");
    }

    public @Nullable String email() {
        return text("email").orElse(null);
    }

    /** Whether the token carries one of the markers that Entra sends instead of the groups of someone who has too many. */
    boolean hasGroupOverage() {
        return !claims.containsKey(GROUPS)
                && ((claims.get("_claim_names") instanceof Map<?, ?> omitted && omitted.containsKey(GROUPS))
                        || Boolean.parseBoolean(String.valueOf(claims.get("hasgroups"))));
    }

    Optional<String> text(String claim) {
        return claims.get(claim) instanceof String said && !said.isBlank()
                ? Optional.of(said.strip())
                : Optional.empty();
    }
}
