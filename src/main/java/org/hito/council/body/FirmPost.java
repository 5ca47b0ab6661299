package org.hito.council.body;

/**
 * The position that a member of an advisory council has in their firm. Only people in these positions may represent a
 * firm.
 */
public enum FirmPost {
    PRESIDENT,
    MANAGER,
    DIRECTOR
}
