package org.hito.platform.idempotency;

/** Authentication details that separate the keys of one account, so that a token cannot replay what only another token may request. */
public interface KeyNamespace {

    /** Empty for the account's common keys. */
    String keyNamespace();
}
