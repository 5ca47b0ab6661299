package org.hito.identity.passkey;

/**
 * The address at which the browser reaches Hito. A passkey is bound to it, so no other site can request it.
 *
 * @param host without port
 * @param origin scheme, host and port
 */
public record PasskeyOrigin(String host, String origin) {}
