package org.hito.platform.colombia;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides for a whole column whether tax ids without a hyphen end in their check digit. One cell cannot show that:
 * 59991068 is a valid number, and it is also 5999106 with check digit 8. But the last digit fits by chance in only
 * about one number in ten. The evidence is three counts, so a column of any length can be read cell by cell.
 *
 * @param ambiguous the numbers that can be read in both ways
 * @param matching the ambiguous numbers whose last digit is the check digit of the others
 * @param evident the numbers that are too long unless their last digit, which fits, is the check digit
 * @param example the first matching number; empty if there is none
 */
public record TaxIdColumn(int ambiguous, int matching, int evident, String example) {

    public static final TaxIdColumn EMPTY = new TaxIdColumn(0, 0, 0, "");

    private static final Pattern JOINED = Pattern.compile("0*([1-9][0-9]{5,9})([0-9])");
    private static final Pattern TOO_LONG = Pattern.compile("[89][0-9]{8}|[0-9]{10}");
    private static final Pattern FIRM = Pattern.compile("[89][0-9]{8}");
    private static final int ENOUGH = 3;
    private static final int MANY = 10;

    /** Whether the last digit is the check digit. */
    public enum CheckDigit {
        INCLUDED,
        ABSENT,
        /** Too many digits fit for chance, and too few for a rule: ask the user. The default is {@link #ABSENT}. */
        UNCERTAIN
    }

    public static TaxIdColumn of(Iterable<String> texts) {
        TaxIdColumn column = EMPTY;
        for (String text : texts) {
            column = column.with(text);
        }
        return column;
    }

    /** The evidence with one more cell. A text with a hyphen, or one that is no number, adds nothing. */
    public TaxIdColumn with(String text) {
        TaxId.Typed split = split(text).orElse(null);
        if (split == null) {
            return this;
        }
        if (tooLong(split)) {
            return split.hasValidCheckDigit() ? new TaxIdColumn(ambiguous, matching, evident + 1, example) : this;
        }
        if (!split.hasValidCheckDigit()) {
            return new TaxIdColumn(ambiguous + 1, matching, evident, example);
        }
        String first = example.isEmpty() ? split.taxId().digits() + split.checkDigit() : example;
        return new TaxIdColumn(ambiguous + 1, matching + 1, evident, first);
    }

    public CheckDigit checkDigit() {
        int fitting = matching + evident;
        if (fitting >= ENOUGH && matching * 10L >= ambiguous * 9L) {
            return CheckDigit.INCLUDED;
        }
        // One or two numbers that look like a firm's own are more likely to fit by chance.
        boolean chance =
                fitting < 2 || (fitting < ENOUGH && FIRM.matcher(example).matches());
        boolean most = matching * 2L > ambiguous;
        boolean many = matching >= MANY && matching * 10L > ambiguous * 3L;
        return !chance && (most || many) ? CheckDigit.UNCERTAIN : CheckDigit.ABSENT;
    }

    /**
     * Reads one cell. A hyphen always decides, and so does a length that leaves only one reading.
     *
     * @param included the column's verdict, or the user's answer
     * @return empty for a text that is no tax id; not {@link TaxId.Typed#hasValidCheckDigit} if the check digit does not fit
     */
    public static Optional<TaxId.Typed> read(String text, boolean included) {
        return split(text)
                .filter(it -> included || (tooLong(it) && it.hasValidCheckDigit()))
                .or(() -> TaxId.read(text));
    }

    private static Optional<TaxId.Typed> split(String text) {
        Matcher joined = JOINED.matcher(TaxId.bare(text));
        return joined.matches()
                ? Optional.of(new TaxId.Typed(new TaxId(joined.group(1)), Integer.parseInt(joined.group(2))))
                : Optional.empty();
    }

    private static boolean tooLong(TaxId.Typed split) {
        return TOO_LONG.matcher(split.taxId().digits()).matches();
    }
}
