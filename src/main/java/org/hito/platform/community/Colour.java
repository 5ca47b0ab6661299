package org.hito.platform.community;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A community's brand colour and its variants. Each variant is darkened or lightened until text on it, and the colour on
 * every page background, has a contrast ratio of at least 4.5 (WCAG 2, AA).
 */
public record Colour(int red, int green, int blue) {

    public static final Colour OF_HITO = new Colour(0x0b, 0x5c, 0x62);
    public static final Colour WHITE = new Colour(255, 255, 255);
    private static final Colour BLACK = new Colour(0, 0, 0);

    /** The backgrounds in {@code base.css} with the worst contrast: for dark text, the darkest of the light ones. */
    private static final Colour LIGHT_GROUND = new Colour(0xf1, 0xf0, 0xea);

    private static final Colour DARK_GROUND = new Colour(0x1b, 0x29, 0x2b);

    /** The colour of small text on the coloured header of the public pages. */
    private static final Colour ON_DEEP = new Colour(0xb9, 0xd8, 0xd5);

    /** Higher than the required 4.5, because some buttons show a paler shade of the colour. */
    private static final double READABLE = 5.7;

    private static final double STEP = 0.04;
    private static final Pattern HEX = Pattern.compile("#[0-9a-fA-F]{6}");

    public static Optional<Colour> read(String hex) {
        return HEX.matcher(hex).matches()
                ? Optional.of(new Colour(part(hex, 1), part(hex, 3), part(hex, 5)))
                : Optional.empty();
    }

    private static int part(String hex, int at) {
        return Integer.parseInt(hex.substring(at, at + 2), 16);
    }

    public String hex() {
        return String.format(Locale.ROOT, "#%02x%02x%02x", red, green, blue);
    }

    /** The variant for light pages, print and emails. */
    public Colour onLight() {
        return towards(BLACK, it -> it.contrast(LIGHT_GROUND) >= READABLE && it.contrast(it.softOnLight()) >= READABLE);
    }

    /** The variant for dark pages. */
    public Colour onDark() {
        return towards(WHITE, it -> it.contrast(DARK_GROUND) >= READABLE && it.contrast(it.softOnDark()) >= READABLE);
    }

    /** A background for white text. */
    public Colour deep() {
        return mixed(BLACK, 0.15).towards(BLACK, it -> it.contrast(ON_DEEP) >= READABLE);
    }

    /** A pale background for text in this colour. */
    public Colour softOnLight() {
        return mixed(WHITE, 0.9);
    }

    public Colour softOnDark() {
        return mixed(new Colour(0x15, 0x20, 0x22), 0.84);
    }

    public Colour stronger(boolean onDark) {
        return mixed(onDark ? WHITE : BLACK, 0.22);
    }

    /** The text colour on the light variant that dark pages use. */
    public Colour textColour() {
        return mixed(BLACK, 0.8).towards(BLACK, it -> it.contrast(this) >= READABLE);
    }

    private Colour towards(Colour end, Predicate<Colour> readable) {
        for (double share = 0; share < 1; share += STEP) {
            Colour tried = mixed(end, share);
            if (readable.test(tried)) {
                return tried;
            }
        }
        return end;
    }

    private Colour mixed(Colour other, double share) {
        return new Colour(
                mixed(red, other.red, share), mixed(green, other.green, share), mixed(blue, other.blue, share));
    }

    private static int mixed(int one, int other, double share) {
        return (int) Math.round(one + (other - one) * share);
    }

    public double contrast(Colour other) {
        double one = luminance();
        double two = other.luminance();
        return (Math.max(one, two) + 0.05) / (Math.min(one, two) + 0.05);
    }

    /** Relative luminance, from 0 for black to 1 for white. */
    public double luminance() {
        return 0.2126 * linear(red) + 0.7152 * linear(green) + 0.0722 * linear(blue);
    }

    private static double linear(int part) {
        double share = part / 255.0;
        return share <= 0.04045 ? share / 12.92 : Math.pow((share + 0.055) / 1.055, 2.4);
    }
}
