package org.hito.admin.backup;

/**
 * The result of a check or a restore that ran to its end.
 *
 * @param verified false if the data have problems, which the message lists
 */
public record Outcome(boolean verified, String message) {}
