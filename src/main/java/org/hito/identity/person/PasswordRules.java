package org.hito.identity.person;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The password policy. It requires a minimum length but no special characters, and rejects common passwords. */
public final class PasswordRules {

    static final int SHORTEST = 10;

    /** BCrypt's limit in bytes. No valid password is longer. */
    private static final int LONGEST = 72;

    private static final int DIFFERENT_CHARACTERS = 5;

    private static final Set<String> WORST = loadCommonPasswords();

    /** @param code the error code, with the message {@code identity.refused.password.<code>} */
    record Violation(String code, Object... args) {}

    private PasswordRules() {}

    public static boolean isTooLong(String password) {
        return password.getBytes(StandardCharsets.UTF_8).length > LONGEST;
    }

    static Optional<Violation> check(String password, String username) {
        if (password.codePointCount(0, password.length()) < SHORTEST) {
            return Optional.of(new Violation("minLength", SHORTEST));
        }
        if (isTooLong(password)) {
            return Optional.of(new Violation("maxLength", LONGEST));
        }
        String plain = password.toLowerCase(Locale.ROOT);
        boolean weak = WORST.contains(plain)
                || plain.chars().distinct().count() < DIFFERENT_CHARACTERS
                || (!username.isBlank() && plain.contains(username.toLowerCase(Locale.ROOT)))
                || plain.chars().anyMatch(Character::isISOControl);
        return weak ? Optional.of(new Violation("pattern")) : Optional.empty();
    }

    private static Set<String> loadCommonPasswords() {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(
                Objects.requireNonNull(PasswordRules.class.getResourceAsStream("worst-passwords.txt")),
                StandardCharsets.UTF_8))) {
            return lines.lines().map(String::strip).filter(it -> !it.isEmpty()).collect(Collectors.toUnmodifiableSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
