package org.hito.organisation.sheet;

/**
 * The column types of an organisation spreadsheet. The heading is {@code Column.<NAME>} in i18n, and its synonyms are
 * {@code Column.<NAME>.also}.
 */
public enum Column {
    NAME("name"),
    TAX_ID("taxId"),
    /** Chambers store it separately from the number. */
    CHECK_DIGIT("taxId"),
    KIND("kind"),
    SIZE("size"),
    CHAIN_LINKS("chainLinks"),
    ANCHOR("anchor"),
    CONSTITUTED("constituted"),
    MUNICIPALITY("municipality");

    private final String field;

    Column(String field) {
        this.field = field;
    }

    /** The field that it fills in the form that registers one organisation. */
    public String field() {
        return field;
    }
}
