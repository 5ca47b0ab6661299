package org.hito.platform.list;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.hito.platform.RequestPaths;
import org.hito.platform.layout.AsOfPaths;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * Reads a list's sort order, filters and page from the URL of the current request, and builds URLs that change them.
 */
final class ListParameters {

    static final String SORT = "sort";
    static final String AFTER = "after";
    static final String SEARCH = "q";
    static final String TOTALS = "totals";

    /** The form does not repeat these. The template engine adds the as-of date itself. */
    private static final Set<String> NOT_KEPT = Set.of(AsOfPaths.AT, "lang", "theme", "export");

    private final HttpServletRequest request;
    private final String prefix;
    private final Map<String, String> presets;

    ListParameters(HttpServletRequest request, String prefix, Map<String, String> presets) {
        this.request = request;
        this.prefix = prefix;
        this.presets = presets;
    }

    /** The name in the URL of one of the list's own parameters. */
    String name(String parameter) {
        return prefix + parameter;
    }

    /** The preset or an empty string if the parameter is absent. A form that was posted is no filter. */
    String value(String name) {
        String value = inQuery().contains(name) ? request.getParameter(name) : presets.get(name);
        return value == null ? "" : value.strip();
    }

    String own(String parameter) {
        return value(name(parameter));
    }

    String path() {
        return RequestPaths.of(request);
    }

    /** The current URL without these parameters. One that has a preset stays, with an empty value. */
    String without(Collection<String> names) {
        UriComponentsBuilder url = url();
        names.forEach(url::replaceQueryParam);
        names.stream().filter(presets::containsKey).forEach(it -> url.queryParam(it, ""));
        return url.build().toUriString();
    }

    /** The current URL with another value of one of the list's own parameters. */
    String with(String parameter, String value) {
        return url().replaceQueryParam(name(parameter), value).build().toUriString();
    }

    String sortedBy(String value) {
        return url().replaceQueryParam(name(AFTER))
                .replaceQueryParam(name(SORT), value)
                .build()
                .toUriString();
    }

    /** The other parameters of the page, which a filter form must send again. */
    Map<String, List<String>> kept(Collection<String> edited) {
        Map<String, List<String>> kept = new TreeMap<>();
        for (String name : inQuery()) {
            String[] values = request.getParameterValues(name);
            if (values != null && !edited.contains(name) && !NOT_KEPT.contains(name)) {
                kept.put(name, List.of(values));
            }
        }
        return kept;
    }

    private Set<String> inQuery() {
        return request.getMethod().equals("POST")
                ? Set.of()
                : request.getParameterMap().keySet();
    }

    private UriComponentsBuilder url() {
        return UriComponentsBuilder.fromPath(path()).query(request.getQueryString());
    }
}
