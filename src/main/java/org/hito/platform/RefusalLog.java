package org.hito.platform;

import java.time.Instant;
import java.util.List;

/** Keeps refusals on record, in a transaction of its own that begins after the refused one has ended. */
public interface RefusalLog {

    /**
     * @param problem kebab-case problem type
     * @param method HTTP method
     * @param path path asked for, without its query
     * @param detail what was wrong, never what was typed
     * @param figures what its sentence tells beside words, in the order of its places; none where it has no such places
     * @param origin network address that it came from
     */
    void refused(String problem, String method, String path, String detail, List<Object> figures, String origin);

    /** How many refusals a summary stands for, and when the first and the last of them happened. */
    record Repeats(int count, Instant since, Instant until) {}

    /** One entry for refusals that have no entries of their own. The other parameters describe the first of them. */
    void summarised(
            String problem,
            String method,
            String path,
            String detail,
            List<Object> figures,
            String origin,
            Repeats repeats);
}
