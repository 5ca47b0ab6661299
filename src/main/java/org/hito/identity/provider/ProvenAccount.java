package org.hito.identity.provider;

import java.util.Map;
import java.util.Optional;
import org.hito.platform.UnseenCharacters;
import org.jspecify.annotations.Nullable;

/**
 * What a provider says about whoever signed in there, once that is sure.
 *
 * @param provider its id in the settings
 * @param issuer by which it names itself
 * @param subject its name for the person, which never changes and never goes to somebody else
 */
public record ProvenAccount(String provider, String issuer, String subject, Map<String, Object> claims) {

    static final String GROUPS = "groups";

    private static final int LONGEST_NAME = 120;

    /** For people to read. */
    public String displayName() {
        String name = text("name")
                .or(() -> text("preferred_username"))
                .or(() -> text("email"))
                .orElse(subject);
        String plain = name.codePoints()
                .limit(LONGEST_NAME)
                .map(it -> UnseenCharacters.inLine(Character.toString(it)) ? ' ' : it)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString()
                .strip();
        return plain.isEmpty() ? subject : plain;
    }

    /** By which the person knows the account again among others. */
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
