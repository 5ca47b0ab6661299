package org.hito.organisation.register;

import java.util.Map;
import java.util.Optional;
import org.hito.form.FieldError;
import org.hito.platform.colombia.TaxId;

/** Validates that a tax id has the right check digit and belongs to only one organisation. It returns form errors. */
public final class TaxIdRule {

    private static final String FIELD = "taxId";

    private TaxIdRule() {}

    /**
     * Returns no error for text that is not a tax id at all, which the field's pattern reports. All zeros match the pattern
     * but are rejected.
     */
    public static Optional<FieldError> wrong(String typed) {
        if (typed.matches("[0.\\s]+(-0)?")) {
            return Optional.of(new FieldError(FIELD, "pattern", Map.of("kind", "zeros")));
        }
        return TaxId.read(typed)
                .filter(it -> !it.hasValidCheckDigit())
                .map(it -> new FieldError(
                        FIELD,
                        "pattern",
                        Map.of("kind", "checkDigit", "example", it.taxId().toString())));
    }

    public static FieldError taken(String by) {
        return new FieldError(FIELD, "option", Map.of("kind", "registered", "limit", by));
    }
}
