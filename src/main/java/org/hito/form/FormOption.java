package org.hito.form;

/** One option of a choice field: the stored value and the displayed label. */
public record FormOption(String value, String label) {}
