package org.hito.identity.password;

/** Whether the community allows sign-in by a mailed link. */
public interface SignInLinkRule {

    boolean allowed();
}
