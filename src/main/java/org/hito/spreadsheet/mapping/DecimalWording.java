package org.hito.spreadsheet.mapping;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.form.typed.DecimalSign;

/**
 * Builds the answer labels for an ambiguous number such as {@code 6.164}: "about six thousand" or "about six". The user can
 * then choose the decimal separator without knowing that term.
 */
final class DecimalWording {

    private static final Pattern NUMBER = Pattern.compile("(\\d{1,3})([.,])(\\d)");
    private static final int LAST_WORD = 12;

    private DecimalWording() {}

    /**
     * @param example a cell that has two readings
     * @param exact its value under this decimal sign
     */
    static Message of(DecimalSign sign, String example, String exact) {
        Matcher number = NUMBER.matcher(example);
        if (!number.find()) {
            return Message.text(exact);
        }
        String key = number.group(2).equals(",") == (sign == DecimalSign.COMMA)
                ? "import.reading.decimals"
                : "import.reading.thousands";
        int whole = Integer.parseInt(number.group(1));
        int rounded = number.group(3).charAt(0) < '5' ? whole : whole + 1;
        if (whole == 0) {
            return Message.text(exact);
        }
        if (whole == 1) {
            return Message.of(key + ".one", exact);
        }
        return Message.of(key, exact, rounded > LAST_WORD ? rounded : Message.of("import.number." + rounded));
    }
}
