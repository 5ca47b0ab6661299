package org.hito.project.assessment;

import org.jspecify.annotations.Nullable;

/**
 * A warning that part of a project is outside the remit of the initiative's management.
 *
 * @param rule the code of the violated rule, as the decision table {@code scope-of-direction} gives it
 * @param reason the constant in its message key, {@code reason.scope-of-direction.<REASON>}
 * @param answer the director's answer, or null if there is none yet
 */
public record ScopeFlag(
        String rule, String reason, @Nullable String answer) {

    public String key() {
        return "reason." + ScopeRules.DECISION + "." + reason;
    }
}
