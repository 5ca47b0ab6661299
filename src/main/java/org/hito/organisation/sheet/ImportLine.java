package org.hito.organisation.sheet;

import java.util.List;
import org.hito.form.FieldError;
import org.hito.organisation.register.RegisterActorForm;
import org.hito.platform.colombia.TaxId;
import org.jspecify.annotations.Nullable;

/**
 * One row of an uploaded spreadsheet of organisations, with its validation result.
 *
 * @param number the row number in the spreadsheet
 * @param facts the data to register; null if the row is invalid
 * @param similar a registered organisation or another row with nearly the same name; a warning, not an error
 * @param correction the row's changes to an organisation that is already registered; such a row registers no new one
 * @param digitWorkedOut whether the file gives the tax id without its check digit, which was then calculated
 */
public record ImportLine(
        int number,
        @Nullable String name,
        @Nullable RegisterActorForm facts,
        List<FieldError> errors,
        @Nullable String similar,
        @Nullable OrganisationRowCorrection correction,
        boolean digitWorkedOut) {

    ImportLine(
            int number,
            @Nullable String name,
            @Nullable RegisterActorForm facts,
            List<FieldError> errors,
            @Nullable String similar,
            @Nullable OrganisationRowCorrection correction) {
        this(number, name, facts, errors, similar, correction, false);
    }

    /** Returns the tax id in its standard format. */
    public @Nullable String taxId() {
        String known = facts == null ? null : facts.taxId();
        return known == null
                ? null
                : TaxId.read(known).map(TaxId.Typed::written).orElse(known);
    }

    boolean isValid() {
        return facts != null;
    }

    ImportLine withError(FieldError error) {
        return new ImportLine(number, name, null, List.of(error), null, correction);
    }

    ImportLine withSimilar(String other) {
        return new ImportLine(number, name, facts, errors, other, correction, digitWorkedOut);
    }

    ImportLine withCorrection(@Nullable OrganisationRowCorrection found) {
        return new ImportLine(number, name, facts, errors, similar, found, digitWorkedOut);
    }

    ImportLine withDigit(boolean workedOut) {
        return new ImportLine(number, name, facts, errors, similar, correction, workedOut);
    }
}
