package org.hito.dashboard.status;

import java.util.List;

/** A sentence about one record, for those who may read that record. */
interface StatusLine {

    /** The message key. */
    String key();

    /** The arguments of the message, which {@link StatusTexts} formats for the reader. */
    List<Object> arguments();

    ReadRule rule();
}
