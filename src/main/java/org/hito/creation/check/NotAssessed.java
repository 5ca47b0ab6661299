package org.hito.creation.check;

import org.hito.council.rule.RuleMessage;

/** The finding for a point whose step was not done. A table would read the missing answers as "no". */
public final class NotAssessed {

    private static final String SUFFIX = "-not-assessed";

    private NotAssessed() {}

    static RuleMessage of(String point) {
        return RuleMessage.of("creation.check." + point + SUFFIX);
    }

    public static boolean is(String reasonKey) {
        return reasonKey.endsWith(SUFFIX);
    }
}
