package org.hito.command;

import java.util.List;
import java.util.regex.Pattern;
import org.hito.platform.problem.BadInput;
import org.hito.platform.sql.PageLimit;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a user selected in a list.
 *
 * @param back the list's own URL
 */
public record Selection(@Nullable List<String> id, @Nullable String back) {

    /** A path in this application. Braces would be read as a URI template. */
    private static final Pattern LOCAL_PATH = Pattern.compile("/(?!/)[\\p{Graph}&&[^\\\\{}]]*");

    /** Each id once. A page of a list never has more than {@link PageLimit#MAX} rows. */
    public List<String> ids() {
        List<String> ids = id == null ? List.of() : id.stream().distinct().toList();
        if (ids.size() > PageLimit.MAX) {
            throw new BadInput("problem.list-selection", PageLimit.MAX);
        }
        return ids;
    }

    /** The start page if {@code back} is missing or leads to another site. */
    public String backPath() {
        return back != null && LOCAL_PATH.matcher(back).matches() ? back : "/";
    }
}
