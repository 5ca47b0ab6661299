package org.hito.audit;

import java.util.List;

/** Implemented by a component whose pages get an audit entry each time an auditor opens them. */
public interface LoggedReads {

    /** Path patterns without {@code /api}. Each covers a page and its API endpoint. */
    List<String> loggedPaths();
}
