package org.hito.creation.check;

import org.hito.council.rule.RuleMessage;

/**
 * The "not assessed" message for a criterion of a phase check whose form was never filled in. Without it, the decision table
 * would read the missing answers as "no".
 */
public final class NotAssessedReason {

    private static final String SUFFIX = "-not-assessed";

    private NotAssessedReason() {}

    static RuleMessage of(String point) {
        return RuleMessage.of("creation.check." + point + SUFFIX);
    }

    public static boolean is(String reasonKey) {
        return reasonKey.endsWith(SUFFIX);
    }
}
