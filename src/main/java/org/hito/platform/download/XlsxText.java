package org.hito.platform.download;

import java.util.regex.Pattern;

/** Escapes text for an XLSX cell, so that a sequence such as {@code _x0020_} is not read as a character code. */
public final class XlsxText {

    private static final Pattern LOOKS_ESCAPED = Pattern.compile("_(?=x\\p{XDigit}{4}_)");

    private XlsxText() {}

    /** XLSX reads {@code _x0020_} as a character code, and the writing library does not protect text of that form. */
    public static String escape(String text) {
        return LOOKS_ESCAPED.matcher(text).replaceAll("_x005F_");
    }
}
