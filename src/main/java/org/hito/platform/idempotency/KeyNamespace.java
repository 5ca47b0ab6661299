package org.hito.platform.idempotency;

/**
 * Authentication details that separate the idempotency keys within one account, so that an API token cannot replay a
 * response that only another token may request.
 */
public interface KeyNamespace {

    /** Empty for the account's common keys. */
    String keyNamespace();
}
