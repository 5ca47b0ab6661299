package org.hito.operation.year;

/** Constants of the BPMN process that runs an initiative's operating year. Its business key is the year's id. */
public final class YearModel {

    public static final String ID = "operating-year";

    public static final String INITIATIVE = "initiativeId";

    private YearModel() {}
}
