package org.hito.platform.print;

import java.util.Locale;

/** The colours of a {@link Drawing}. Files use the light theme's values; on a page, {@code drawing.css} follows the theme. */
public enum Ink {
    NONE("none"),
    SURFACE("#ffffff"),
    PANEL("#f1f4f2"),
    TEXT("#14201f"),
    MUTED("#4a5856"),
    /** The lightest colour in which text is still readable. */
    QUIET("#66726f"),
    FAINT("#b4bdba"),
    BRAND("#0b5c62"),
    ON_BRAND("#ffffff"),
    WARM("#a8480c"),
    WARM_SOFT("#fde6cf");

    private final String colour;

    Ink(String colour) {
        this.colour = colour;
    }

    /** In the syntax of CSS. */
    String colour() {
        return colour;
    }

    /** The end of its CSS class names. */
    public String token() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
