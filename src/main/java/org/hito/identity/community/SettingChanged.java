package org.hito.identity.community;

/**
 * The community has decided something about itself; told in the transaction of the decision.
 *
 * @param setting its name
 */
public record SettingChanged(String setting) {}
