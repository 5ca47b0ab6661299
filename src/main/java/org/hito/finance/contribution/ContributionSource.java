package org.hito.finance.contribution;

import org.hito.organisation.register.ActorKind;
import org.jspecify.annotations.Nullable;

/** The kind of funding source of a contribution, such as the national government or membership fees. */
public enum ContributionSource {
    NATIONAL,
    REGIONAL,
    LOCAL,
    PRIVATE,
    MEMBERSHIP,
    COOPERATION,
    CHAMBER;

    /** Derives the source from the organisation's kind, for forms that have no source field. */
    public static ContributionSource of(@Nullable ActorKind kind) {
        if (kind == null) {
            return PRIVATE;
        }
        return switch (kind) {
            case PUBLIC_NATIONAL -> NATIONAL;
            case PUBLIC_REGIONAL -> REGIONAL;
            case PUBLIC_LOCAL -> LOCAL;
            case SUPPORT_MIXED -> CHAMBER;
            case SUPPORT_PRIVATE -> COOPERATION;
            case FIRM, ACADEMIA, MEDIA, FINANCE -> PRIVATE;
        };
    }
}
