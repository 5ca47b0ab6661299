package org.hito.identity;

/** The community's policy on passkeys. Implemented by the module that stores its settings. */
public interface PasskeyRule {

    enum Use {
        /** Nobody is asked for one. */
        OFF,
        /** Passkeys are optional. Users who have one are asked for it. */
        OFFERED,
        /** Administrators, auditors, signers and chairs must have one. */
        DEMANDED
    }

    Use current();
}
