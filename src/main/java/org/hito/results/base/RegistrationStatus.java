package org.hito.results.base;

import java.util.Optional;
import java.util.regex.Pattern;
import org.hito.platform.text.NameNormaliser;

/** The meaning of a firm's status in the mercantile register, which decides whether the firm is counted. */
enum RegistrationStatus {
    ACTIVE,
    CANCELLED,
    /** Cancelled because the firm went to another chamber. It has not closed. */
    MOVED,
    /** Neither active nor cancelled, so the row is left out. */
    OTHER;

    private static final Pattern LIVE =
            Pattern.compile("(matricula )?(activ[aoe]|vigente)\\b.*|(matricula nueva )?constitucion por traslado");
    private static final Pattern NEITHER =
            Pattern.compile("|(matricula )?inactiv[aoe]\\b.*|no (asignad|matriculad|competencia).*|sin estado");

    /** Empty for a status that the open data does not use, such as a chamber's own code. */
    static Optional<RegistrationStatus> of(String written) {
        String plain = NameNormaliser.of(written);
        if (LIVE.matcher(plain).matches()) {
            return Optional.of(ACTIVE);
        }
        if (plain.contains("cancel")) {
            return Optional.of(plain.contains("traslado") ? MOVED : CANCELLED);
        }
        return NEITHER.matcher(plain).matches() ? Optional.of(OTHER) : Optional.empty();
    }
}
