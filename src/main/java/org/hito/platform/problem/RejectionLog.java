package org.hito.platform.problem;

import java.time.Instant;
import java.util.List;

/** Logs rejected requests, in a separate transaction that begins after the rejected one has ended. */
public interface RejectionLog {

    /**
     * @param problem kebab-case problem type
     * @param method HTTP method
     * @param path the requested path, without its query
     * @param detail what was wrong; never user input
     * @param figures the non-text arguments of the error message, in placeholder order; empty if it has none
     * @param origin the client's network address
     */
    void logRejection(String problem, String method, String path, String detail, List<Object> figures, String origin);

    /** The number of rejections that a summary covers, and the times of the first and the last. */
    record Repeats(int count, Instant since, Instant until) {}

    /**
     * Writes one summary entry for rejections that are not logged individually. The other parameters describe the first of
     * them.
     */
    void logSummary(
            String problem,
            String method,
            String path,
            String detail,
            List<Object> figures,
            String origin,
            Repeats repeats);
}
