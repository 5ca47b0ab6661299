package org.hito.council.item;

/** What a matter asks for. Each type names the record that is its {@link Item#subject subject}, unless that is its first matter. */
public enum MatterType {
    /** An initiative, together with the matter's phase. */
    MILESTONE,
    /** A project. */
    PROJECT,
    /** An operating year, like the next two. */
    ANNUAL_PLAN,
    ANNUAL_REPORT,
    PLAN_AMENDMENT,
    /** A condition that is to be waived or extended. */
    CONDITION,
    /** The record of that name, like the next three. */
    REQUEST,
    STRATEGY_REVISION,
    MODEL_RELEASE,
    MINUTES,
    /** An imported initiative. */
    IMPORT,
    IMPORTED_WORKBOOK,
    SERVICE_OVERRIDE,
    BASELINE_CHANGE,
    INDICATOR_CHANGE,
    CHOICE,
    /** Any other question. Its decision changes no record. One that ratifies a disputed decision is about that round. */
    MOTION;

    /** The group under which lists and the API show it. */
    public ItemKind kind() {
        return switch (this) {
            case MILESTONE -> ItemKind.MILESTONE;
            case PROJECT -> ItemKind.PROJECT;
            case ANNUAL_PLAN, ANNUAL_REPORT -> ItemKind.YEAR;
            case CONDITION -> ItemKind.CONDITION;
            default -> ItemKind.STRATEGIC;
        };
    }

    /** Whether the subject moves on after a decision, so that a second vote would have no effect. */
    public boolean isFinal() {
        return this == PLAN_AMENDMENT || this == REQUEST || this == STRATEGY_REVISION || this == MODEL_RELEASE;
    }
}
