package org.hito.council.rule;

import com.fasterxml.jackson.annotation.JsonCreator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A quorum or majority given as an exact fraction of a council's seats or ballots, such as {@code 1/2} or {@code 2/3}.
 * It is above zero, and may equal one only with {@code atLeast}.
 *
 * @param atLeast reaching it is enough, written {@code >=2/3}; otherwise it has to be exceeded
 */
public record Share(int part, int whole, boolean atLeast) implements VoteRequirement {

    public static final Share HALF = new Share(1, 2, false);

    private static final Pattern WRITTEN = Pattern.compile("\\s*(>=|≥)?\\s*(\\d{1,9})\\s*/\\s*(\\d{1,9})\\s*");

    public Share {
        if (part < 1 || part > whole || (part == whole && !atLeast)) {
            throw new IllegalArgumentException("A share lies between none and all: " + part + "/" + whole);
        }
    }

    @JsonCreator
    public static Share of(String text) {
        Matcher written = WRITTEN.matcher(text);
        if (!written.matches()) {
            throw new IllegalArgumentException("A share is written like 1/2 or >=2/3: " + text);
        }
        return new Share(
                Integer.parseInt(written.group(2)), Integer.parseInt(written.group(3)), written.group(1) != null);
    }

    @Override
    public boolean isMetBy(int count, int total) {
        return count > 0
                && (atLeast ? (long) count * whole >= (long) total * part : (long) count * whole > (long) total * part);
    }

    @Override
    public boolean isTiedBy(int count, int total) {
        return (long) count * whole == (long) total * part;
    }

    @Override
    public int fewest(int total) {
        return (int) (((long) total * part - (atLeast ? 1 : 0)) / whole) + 1;
    }

    /** Whether unanimity is required. */
    boolean isAll() {
        return part == whole;
    }

    /** The fraction without {@code >=}, for sentences that say "at least" in words. */
    String fraction() {
        return part + "/" + whole;
    }

    @Override
    public String text() {
        return (atLeast ? ">=" : "") + fraction();
    }

    @Override
    public String toString() {
        return text();
    }
}
