package org.hito.council.session.agenda;

import java.util.Map;
import org.hito.command.InputCheck;
import org.hito.form.FieldError;
import org.jspecify.annotations.Nullable;

/** Validates the presenter and the planned duration of an agenda point. */
final class AgendaSlotValidator {

    private static final int MAX_PRESENTER = 120;
    private static final int MAX_MINUTES = 480;

    private AgendaSlotValidator() {}

    static @Nullable String presenter(String field, @Nullable String sent, InputCheck check) {
        return sent == null || sent.isBlank() ? null : check.line(field, sent, MAX_PRESENTER);
    }

    static @Nullable Integer minutes(String field, @Nullable Integer sent, InputCheck check) {
        if (sent != null && sent < 1) {
            check.add(new FieldError(field, "min", Map.of("limit", 1)));
        } else if (sent != null && sent > MAX_MINUTES) {
            check.add(new FieldError(field, "max", Map.of("limit", MAX_MINUTES)));
        }
        return sent;
    }
}
