package org.hito.history;

/** Lists that are made from histories once and kept: whoever owns the database can take something out of them. */
public interface ListsBesideTrail {

    /** Makes them again from the histories, and tells what was missing. */
    void makeAnew();
}
