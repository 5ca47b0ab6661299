package org.hito.council.body;

/** An adviser's position in their firm. Only these positions may represent it (Q31). */
public enum FirmPost {
    PRESIDENT,
    MANAGER,
    DIRECTOR
}
