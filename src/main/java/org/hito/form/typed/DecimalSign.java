package org.hito.form.typed;

/** The sign before the decimals of a number. The other sign separates thousands. */
public enum DecimalSign {
    COMMA,
    POINT
}
