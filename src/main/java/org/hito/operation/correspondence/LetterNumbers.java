package org.hito.operation.correspondence;

import java.math.BigInteger;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.hito.form.FieldError;
import org.hito.form.FormSchema;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.register.StoredRow;
import org.hito.workflow.task.form.Answers;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Numbers letters. A number is unique among the incoming, or the outgoing, letters of an initiative. */
@Component
class LetterNumbers {

    /** An annulled letter keeps its number in both directions. */
    private static final String USED = """
            SELECT id, initiative, direction, number FROM operation_letter
            UNION ALL SELECT record, initiative, NULL, title FROM annulment WHERE type = 'letter'
            """;

    private final JdbcClient jdbc;
    private final InitiativeLocks locks;
    private final MessageSource messages;

    LetterNumbers(JdbcClient jdbc, InitiativeLocks locks, MessageSource messages) {
        this.jdbc = jdbc;
        this.locks = locks;
        this.messages = messages;
    }

    void lock(StoredRow letter) {
        locks.lock(letter.initiative());
    }

    List<FieldError> duplicate(StoredRow letter, Answers answers) {
        return jdbc.sql(
                        "SELECT 1 FROM (%s) used WHERE initiative = ? AND id <> ? AND coalesce(direction = ?, true) AND upper(number) = upper(?) LIMIT 1"
                                .formatted(USED))
                .params(
                        letter.initiative(),
                        letter.id(),
                        answers.text("direction").orElse(""),
                        answers.text("number").orElse("").strip())
                .query((row, index) -> new FieldError("number", "option", Map.of("kind", "letter-number")))
                .list();
    }

    /** Without a typed number, a stored letter keeps its own and a new letter gets the next. */
    void assign(StoredRow letter, ObjectNode columns) {
        if (!columns.hasNonNull("number")) {
            String stored = letter.text("number");
            columns.put("number", stored.isEmpty() ? next(letter.initiative(), columns) : stored);
        }
    }

    /** The form's own hint is true only of a new letter. */
    FormSchema hintForCorrection(StoredRow letter, FormSchema form) {
        return form.withHelp(
                "number", messages.getMessage("letters.number.kept", null, LocaleContextHolder.getLocale()));
    }

    /** The prefixes abbreviate <i>entrada</i> (incoming) and <i>salida</i> (outgoing). Each year starts at 1. */
    String next(UUID initiative, ObjectNode columns) {
        boolean incoming = columns.path("direction").asString().equals(FiledLetter.LetterDirection.INCOMING.name());
        String prefix = (incoming ? "E-" : "S-")
                + LocalDate.parse(columns.path("day").asString()).getYear() + "-";
        BigInteger next = jdbc.sql(
                        "SELECT coalesce(max(substring(upper(number), ?)::numeric), 0) + 1 FROM (%s) used WHERE initiative = ?"
                                .formatted(USED))
                .params("^" + prefix + "([0-9]+)$", initiative)
                .query(BigInteger.class)
                .single();
        return String.format(Locale.ROOT, "%s%04d", prefix, next);
    }
}
