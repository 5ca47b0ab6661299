package org.hito.admin.backup;

/**
 * The result of verifying or restoring a backup, if the operation ran to its end.
 *
 * @param verified false if the data have problems, which the message lists
 */
public record Outcome(boolean verified, String message) {}
