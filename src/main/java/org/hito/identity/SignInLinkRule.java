package org.hito.identity;

/** Whether the community allows sign-in by a mailed link. */
public interface SignInLinkRule {

    boolean allowed();
}
