package org.hito.operation.year;

/** Constants of the process model that runs a year. Its business key is the year's id. */
public final class YearModel {

    public static final String ID = "operating-year";

    static final String INITIATIVE = "initiativeId";

    private YearModel() {}
}
