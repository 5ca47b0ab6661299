package org.hito.form.typed;

/** Whether the day or the month comes first in a date such as {@code 03/04/2026}. */
public enum DateOrder {
    DMY,
    MDY
}
