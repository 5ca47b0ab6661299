package org.hito.organisation.sheet;

import java.util.List;
import org.hito.form.FieldError;
import org.hito.organisation.register.RegisterActorForm;
import org.hito.platform.TaxId;
import org.jspecify.annotations.Nullable;

/**
 * One line of a file.
 *
 * @param number as a spreadsheet counts
 * @param facts what it registers; null if something is wrong
 * @param similar an organisation of the register, or another line, with nearly the same name: to be looked at, not wrong
 * @param correction what it says of an organisation that is registered already, so that it does not register one
 * @param digitWorkedOut whether the file has its tax id without the check digit
 */
public record ImportLine(
        int number,
        @Nullable String name,
        @Nullable RegisterActorForm facts,
        List<FieldError> errors,
        @Nullable String similar,
        @Nullable Correction correction,
        boolean digitWorkedOut) {

    ImportLine(
            int number,
            @Nullable String name,
            @Nullable RegisterActorForm facts,
            List<FieldError> errors,
            @Nullable String similar,
            @Nullable Correction correction) {
        this(number, name, facts, errors, similar, correction, false);
    }

    /** In the usual spelling. */
    public @Nullable String taxId() {
        String known = facts == null ? null : facts.taxId();
        return known == null
                ? null
                : TaxId.read(known).map(TaxId.Typed::written).orElse(known);
    }

    boolean good() {
        return facts != null;
    }

    ImportLine wrong(FieldError error) {
        return new ImportLine(number, name, null, List.of(error), null, correction);
    }

    ImportLine like(String other) {
        return new ImportLine(number, name, facts, errors, other, correction, digitWorkedOut);
    }

    ImportLine correcting(@Nullable Correction found) {
        return new ImportLine(number, name, facts, errors, similar, found, digitWorkedOut);
    }

    ImportLine withDigit(boolean workedOut) {
        return new ImportLine(number, name, facts, errors, similar, correction, workedOut);
    }
}
