package org.hito.platform.colombia;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Colombian tax id (NIT): 6 to 10 digits, not all of them zero, and the check digit that DIAN derives from them, modulo 11.
 *
 * @param digits without dots and without the check digit
 */
public record TaxId(String digits) {

    private static final Pattern WRITTEN = Pattern.compile("0*([1-9][0-9]{5,9})(?:-([0-9]))?");

    /** A firm's number has nine digits and begins with 8 or 9. A tenth digit without a separator is the check digit. */
    private static final Pattern OF_A_FIRM = Pattern.compile("([89][0-9]{8})([0-9])");

    /** A tax id that a spreadsheet has formatted as a decimal number. */
    private static final Pattern CELL = Pattern.compile("([0-9]{6,11})[.,]0");

    private static final Pattern SCIENTIFIC = Pattern.compile("[1-9]([.,][0-9]{1,15})?[eE][+]?[0-9]{1,2}");

    private static final int[] WEIGHTS = {3, 7, 13, 17, 19, 23, 29, 37, 41, 43};
    private static final int MODULUS = 11;

    public TaxId {
        if (!digits.matches("(?!0+$)[0-9]{6,10}")) {
            throw new IllegalArgumentException("No tax id: " + digits);
        }
    }

    /** @param checkDigit as typed, or computed if it was omitted */
    public record Typed(TaxId taxId, int checkDigit) {
        public boolean hasValidCheckDigit() {
            return taxId.checkDigit() == checkDigit;
        }

        /** The number in the standard format, even if its check digit is wrong. */
        public String written() {
            return taxId.dotted() + "-" + checkDigit;
        }
    }

    /**
     * Parses a tax id in any common format: with dots, commas or spaces, a NIT prefix, leading zeros, any kind of hyphen,
     * and with or without its check digit. Returns empty if the text is not a tax id.
     */
    public static Optional<Typed> read(String typed) {
        Matcher written = WRITTEN.matcher(bare(typed));
        if (!written.matches()) {
            return Optional.empty();
        }
        if (written.group(2) != null) {
            return Optional.of(typed(written.group(1), written.group(2)));
        }
        Matcher together = OF_A_FIRM.matcher(written.group(1));
        if (together.matches()) {
            return Optional.of(typed(together.group(1), together.group(2)));
        }
        TaxId taxId = new TaxId(written.group(1));
        return Optional.of(new Typed(taxId, taxId.checkDigit()));
    }

    /** Whether a spreadsheet has written the number in scientific notation, such as {@code 9.00123E+08}, which loses digits. */
    public static boolean isScientific(String typed) {
        return SCIENTIFIC.matcher(typed.strip()).matches();
    }

    /** The text without its prefix, spaces and grouping marks. */
    static String bare(String typed) {
        if (typed.chars().allMatch(it -> it >= '0' && it <= '9')) {
            return typed;
        }
        String bare = typed.replaceAll("[\\p{Z}\\p{C}]", "")
                .replaceAll("[\\p{Pd}\u2212]", "-")
                .replaceFirst("(?i)^nit[.:]*", "");
        Matcher cell = CELL.matcher(bare);
        return cell.matches() ? cell.group(1) : bare.replaceAll("[.,']", "");
    }

    private static Typed typed(String digits, String checkDigit) {
        return new Typed(new TaxId(digits), Integer.parseInt(checkDigit));
    }

    public int checkDigit() {
        int sum = 0;
        for (int i = 0; i < digits.length(); i++) {
            sum += WEIGHTS[i] * Character.digit(digits.charAt(digits.length() - 1 - i), 10);
        }
        int rest = sum % MODULUS;
        return rest < 2 ? rest : MODULUS - rest;
    }

    /** The standard format: {@code 890.904.996-1}. */
    @Override
    public String toString() {
        return dotted() + "-" + checkDigit();
    }

    private String dotted() {
        return digits.replaceAll("(?<=[0-9])(?=([0-9]{3})+$)", ".");
    }
}
