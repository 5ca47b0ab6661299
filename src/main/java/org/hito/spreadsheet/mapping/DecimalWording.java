package org.hito.spreadsheet.mapping;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.form.typed.DecimalSign;

/**
 * Builds the answer labels for an ambiguous number such as {@code 6.164}: "about six thousand" or "about six". The user can
 * then choose the decimal separator without knowing that term.
 */
final class DecimalWording {

    private static final Pattern NUMBER =
            Pattern.compile("(?<whole>\\d{1,3})(?<groups>(?:['’‘´` ]\\d{3})*+)(?<separator>[.,])\\d");
    private static final List<String> MAGNITUDES =
            List.of("import.reading.decimals", "import.reading.thousands", "import.reading.millions");
    private static final int GROUP_LENGTH = "'000".length();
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
        boolean decimals = number.group("separator").equals(",") == (sign == DecimalSign.COMMA);
        int magnitude = number.group("groups").length() / GROUP_LENGTH + (decimals ? 0 : 1);
        int whole = Integer.parseInt(number.group("whole"));
        int rounded = example.charAt(number.end("whole") + 1) < '5' ? whole : whole + 1;
        if (whole == 0 || magnitude >= MAGNITUDES.size()) {
            return Message.text(exact);
        }
        String key = MAGNITUDES.get(magnitude);
        if (whole == 1) {
            return Message.of(key + ".one", exact);
        }
        return Message.of(key, exact, rounded > LAST_WORD ? rounded : Message.of("import.number." + rounded));
    }
}
