package org.hito.identity;

import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;

/** Limits what an API token may do. */
public enum TokenScope {
    /** Reads what its owner may read. */
    READ,
    /** Has all the rights of its owner. */
    WRITE,
    /** Works on external tasks, and reaches nothing else. */
    WORKER;

    /** Whether the owner may have such a token. It is checked on every use too, because roles change. */
    public Permission permission(PersonView owner) {
        boolean allowed = switch (this) {
            case READ -> true;
            case WRITE -> !owner.service() || owner.has(Role.PROFESSIONAL);
            case WORKER -> owner.service() || owner.has(Role.ADMINISTRATOR);
        };
        return Permission.granted().unless(!allowed, () -> new NotAllowed("problem.token-scope." + this));
    }
}
