package org.hito.audit;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.platform.Ids;
import org.hito.platform.RequestPaths;

/**
 * Removes free text from the parameters of a search or an export before they are logged. Otherwise a search for an erased
 * name would store that name again.
 */
public final class LoggedFilters {

    public static final String HIDDEN = "…";

    /** What users type, with the prefix of a list or without. The cursor {@code after} may encode the last name of a page. */
    private static final Pattern TYPED =
            Pattern.compile("(.*-)?(q|words|called|person|firm|institution|text|taxId|after)");

    /** A day, a number, a constant or a file. Any other value counts as free text, whatever its parameter. */
    private static final Pattern CODE = Pattern.compile("[\\w.,:/-]*");

    /** A town is chosen from a list, and a sample cannot be repeated without its seed. */
    private static final Set<String> KEPT = Set.of("municipality", "seed");

    private static final Pattern PARAMETER = Pattern.compile("(?<=[?&])([^&=]*)=([^&]*)");

    private LoggedFilters() {}

    /** Also decodes the URL. */
    static String inUrl(String url) {
        return PARAMETER
                .matcher(RequestPaths.readable(url))
                .replaceAll(it -> Matcher.quoteReplacement(it.group(1) + "=" + logged(it.group(1), it.group(2))));
    }

    public static Map<String, String> of(Map<String, String> parameters) {
        Map<String, String> logged = new LinkedHashMap<>(parameters);
        logged.replaceAll(LoggedFilters::logged);
        return logged;
    }

    private static String logged(String name, String value) {
        boolean filter = TYPED.matcher(name).matches()
                ? value.isEmpty() || Ids.find(value).isPresent()
                : KEPT.contains(name) || CODE.matcher(value).matches();
        return filter ? value : HIDDEN;
    }
}
