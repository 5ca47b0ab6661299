package org.hito.operation.correspondence;

import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.form.FieldError;
import org.hito.initiative.InitiativeLocks;
import org.hito.operation.correspondence.FiledLetter.LetterDirection;
import org.hito.platform.CurrentActor;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormInput;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Numbers and stores letters. A number is unique among the incoming, or the outgoing, letters of an initiative. */
@Component
class LetterRegister {

    /** An annulled letter keeps its number in both directions. */
    private static final String USED =
            """
            SELECT id, initiative, direction, number FROM operation_letter
            UNION ALL SELECT record, initiative, NULL, title FROM annulment WHERE type = 'letter'
            """;

    private final JdbcClient jdbc;
    private final InitiativeLocks locks;
    private final CurrentActor actor;

    LetterRegister(JdbcClient jdbc, InitiativeLocks locks, CurrentActor actor) {
        this.jdbc = jdbc;
        this.locks = locks;
        this.actor = actor;
    }

    /** Validates the form, and inserts or replaces the letter with this id. */
    FiledLetter save(UUID id, UUID initiative, FormInput input) {
        locks.lock(initiative);
        LetterForm form = input.validate(LetterForm.class, answers -> duplicateNumber(id, initiative, answers));
        String typed = form.number();
        String number = typed == null || typed.isBlank() ? nextNumber(initiative, form) : typed.strip();
        return jdbc.sql(
                        """
                        INSERT INTO operation_letter (id, initiative, direction, number, day, party, subject, files, annulled, person)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                        ON CONFLICT (id) DO UPDATE SET direction = excluded.direction, number = excluded.number, day = excluded.day,
                          party = excluded.party, subject = excluded.subject, files = excluded.files, annulled = excluded.annulled,
                          person = excluded.person
                        RETURNING *
                        """)
                .params(id, initiative, form.direction().name(), number, form.day())
                .params(form.party().strip(), form.subject().strip())
                .param(Objects.requireNonNullElse(form.files(), List.<String>of())
                        .toArray(String[]::new))
                .params(Boolean.TRUE.equals(form.annulled()), actor.person())
                .query(Correspondence.ROW)
                .single();
    }

    List<FieldError> duplicateNumber(UUID id, UUID initiative, Answers answers) {
        return jdbc.sql(
                        "SELECT 1 FROM (%s) used WHERE initiative = ? AND id <> ? AND coalesce(direction = ?, true) AND upper(number) = upper(?) LIMIT 1"
                                .formatted(USED))
                .params(
                        initiative,
                        id,
                        answers.text("direction").orElse(""),
                        answers.text("number").orElse("").strip())
                .query((row, index) -> new FieldError("number", "option", Map.of("kind", "letter-number")))
                .list();
    }

    /** The prefixes stand for <i>entrada</i> and <i>salida</i>. Each year starts at 1. */
    private String nextNumber(UUID initiative, LetterForm form) {
        String prefix = (form.direction() == LetterDirection.INCOMING ? "E-" : "S-")
                + form.day().getYear() + "-";
        BigInteger next = jdbc.sql(
                        "SELECT coalesce(max(substring(upper(number), ?)::numeric), 0) + 1 FROM (%s) used WHERE initiative = ?"
                                .formatted(USED))
                .params("^" + prefix + "([0-9]+)$", initiative)
                .query(BigInteger.class)
                .single();
        return String.format(Locale.ROOT, "%s%04d", prefix, next);
    }
}
