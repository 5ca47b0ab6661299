package org.hito.platform.sql;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;

/** A pagination cursor: the sort key of the last row of a page, opaque to clients. */
public record Cursor(List<String> parts) {

    private static final String SEPARATOR = "\u001f";

    public static Cursor of(Object... parts) {
        return new Cursor(java.util.Arrays.stream(parts).map(String::valueOf).toList());
    }

    /** Parses {@code ?after=}. Throws {@link BadInput} unless it is a cursor with that number of parts. */
    public static @Nullable Cursor parse(@Nullable String encoded, int parts) {
        if (encoded == null || encoded.isEmpty()) {
            return null;
        }
        try {
            String text = new String(Base64.getUrlDecoder().decode(encoded), StandardCharsets.UTF_8);
            List<String> found = List.of(text.split(SEPARATOR, -1));
            if (found.size() == parts && text.indexOf(0) < 0) {
                return new Cursor(found);
            }
        } catch (IllegalArgumentException e) {
            throw new BadInput("problem.bad-cursor");
        }
        throw new BadInput("problem.bad-cursor");
    }

    public String encoded() {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(String.join(SEPARATOR, parts).getBytes(StandardCharsets.UTF_8));
    }

    public String part(int index) {
        return parts.get(index);
    }

    public UUID id(int index) {
        return read(index, UUID::fromString);
    }

    public Instant instant(int index) {
        return read(index, it -> Instant.parse(withFourDigitYear(it)));
    }

    public LocalDate day(int index) {
        return read(index, it -> LocalDate.parse(withFourDigitYear(it)));
    }

    public long number(int index) {
        return read(index, Long::parseLong);
    }

    /** Only plain digits: the database rejects a number with a huge exponent. */
    public BigDecimal decimal(int index) {
        if (!part(index).matches("-?\\d{1,40}(\\.\\d{1,40})?")) {
            throw new BadInput("problem.bad-cursor");
        }
        return new BigDecimal(part(index));
    }

    /** Java reads years that the database cannot store. They begin with a sign. */
    private static String withFourDigitYear(String date) {
        if (date.startsWith("+") || date.startsWith("-")) {
            throw new BadInput("problem.bad-cursor");
        }
        return date;
    }

    private <T> T read(int index, Function<String, T> as) {
        try {
            return as.apply(part(index));
        } catch (IllegalArgumentException | DateTimeParseException notOurs) {
            throw new BadInput("problem.bad-cursor");
        }
    }
}
