package org.hito.organisation.sheet;

/** What a column may hold. Its heading is {@code Column.<NAME>} in i18n, other words for it {@code Column.<NAME>.also}. */
public enum Column {
    NAME("name"),
    TAX_ID("taxId"),
    /** Chambers keep it apart from the number. */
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
