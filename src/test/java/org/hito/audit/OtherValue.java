package org.hito.audit;

import java.util.function.BooleanSupplier;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.JdbcTemplate;

/** Builds the SQL expression with which tampering tests change a column to a different value of the same type. */
final class OtherValue {

    /** Replacement characters, including all that could confuse a parser. */
    private static final String LETTERS = "x9\"\\{},:";

    private OtherValue() {}

    /**
     * @param type as {@code format_type} returns it
     * @param by selects the change; any number from 0 up
     */
    static String of(String column, String type, int by) {
        return switch (type) {
            case "text" -> text(column, by);
            case "bytea" -> bytes(column, by);
            case "boolean" -> "NOT coalesce(%s, false)".formatted(column);
            case "uuid" -> "md5(coalesce(%s::text, '') || %d)::uuid".formatted(column, by);
            case "date" -> "coalesce(%s, '2026-01-01') - %d".formatted(column, 1 + by % 400);
            case "timestamp with time zone" ->
                "coalesce(%s, past_change()) - interval '%d minutes'".formatted(column, 1 + by % 99_999);
            case "jsonb" -> "jsonb_build_array(%s, %d)".formatted(column, by);
            case "text[]" -> "array_append(%s, 'x%d')".formatted(column, by);
            default -> "coalesce(%s, 0) + %d".formatted(column, 1 + by % 9);
        };
    }

    /** Returns false, and changes nothing, if the database rejects the value. */
    static boolean tryChange(JdbcTemplate owner, BooleanSupplier change) {
        owner.execute("SAVEPOINT untried");
        try {
            return change.getAsBoolean();
        } catch (DataIntegrityViolationException refused) {
            owner.execute("ROLLBACK TO untried");
            return false;
        }
    }

    /** Inserts, removes or replaces one character. */
    private static String text(String column, int by) {
        char letter = LETTERS.charAt(by / 3 % LETTERS.length());
        char other = LETTERS.charAt((by / 3 + 1) % LETTERS.length());
        String at = "1 + %d %% greatest(length(%s), 1)".formatted(by / 7, column);
        String put = switch (by % 3) {
            case 0 -> "'%s' from %s for 0".formatted(letter, at);
            case 1 -> "'' from %s for 1".formatted(at);
            default ->
                "CASE substr(%s, %s, 1) WHEN '%s' THEN '%s' ELSE '%s' END from %s for 1"
                        .formatted(column, at, letter, other, letter, at);
        };
        return "CASE WHEN coalesce(%s, '') = '' THEN 'x' ELSE overlay(%s placing %s) END"
                .formatted(column, column, put);
    }

    private static String bytes(String column, int by) {
        String at = "%d %% length(%s)".formatted(by / 2, column);
        String changed = by % 2 == 0
                ? "set_byte(%s, %s, get_byte(%s, %s) # %d)".formatted(column, at, column, at, 1 << by / 2 % 8)
                : "overlay(%s placing '' from 1 + %s for 1)".formatted(column, at);
        return "CASE WHEN length(coalesce(%s, '')) = 0 THEN '\\x00'::bytea ELSE %s END".formatted(column, changed);
    }
}
