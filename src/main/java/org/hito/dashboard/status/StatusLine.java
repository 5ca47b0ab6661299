package org.hito.dashboard.status;

import java.util.List;

/** A localisable sentence in an initiative's status, such as an alert about one record, with the rule for who may read it. */
interface StatusLine {

    /** The message key. */
    String key();

    /** The arguments of the message, which {@link StatusTexts} formats for the reader. */
    List<Object> arguments();

    AlertVisibility rule();
}
