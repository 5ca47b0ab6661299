package org.hito.results;

/** The permanent names of this module's audit events. */
public final class ResultAuditEvents {

    public static final String BASELINE_CHANGE_ADOPTED = "results.baseline-change-adopted";
    public static final String BASELINE_CHANGE_ASKED = "results.baseline-change-asked";
    public static final String BASELINE_CHANGE_RECALLED = "results.baseline-change-recalled";
    public static final String BASELINE_CHANGE_REFUSED = "results.baseline-change-refused";
    public static final String BASELINE_FROZEN = "results.baseline-frozen";
    public static final String CLUSTER_CODES_DEFINED = "results.cluster-codes-defined";
    public static final String EVALUATION_DESIGN_CHANGED = "results.evaluation-design-changed";
    public static final String EVALUATION_DESIGNED = "results.evaluation-designed";
    public static final String EXTRACT_COMPARED = "results.extract-compared";
    public static final String EXTRACT_LOADED = "results.extract-loaded";
    public static final String EXTRACT_WITHDRAWN = "results.extract-withdrawn";
    public static final String FIRMS_MEASURED = "results.firms-measured";
    public static final String INDICATOR_ANNULLED = "results.indicator-annulled";
    public static final String INDICATOR_ANNULMENT_ASKED = "results.indicator-annulment-asked";
    public static final String INDICATOR_CHANGE_ADOPTED = "results.indicator-change-adopted";
    public static final String INDICATOR_CHANGE_NOT_APPLIED = "results.indicator-change-not-applied";
    public static final String INDICATOR_CHANGE_RECALLED = "results.indicator-change-recalled";
    public static final String INDICATOR_CHANGE_REFUSED = "results.indicator-change-refused";
    public static final String INDICATOR_CORRECTED = "results.indicator-corrected";
    public static final String INDICATOR_CORRECTION_ASKED = "results.indicator-correction-asked";
    public static final String INDICATOR_DEFINED = "results.indicator-defined";
    public static final String INDICATOR_REASSIGNED = "results.indicator-reassigned";
    public static final String MEASURED = "results.measured";
    public static final String MEASUREMENT_AMENDED = "results.measurement-amended";
    public static final String MEASUREMENT_ANNULLED = "results.measurement-annulled";

    public static final String TARGETS_ADDED = "results.targets-added";

    private ResultAuditEvents() {}
}
