package org.hito.bench;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.testing.TestClock;
import org.springframework.web.util.HtmlUtils;

/** Generates the URLs that a page's filters lead to, one field at a time, because no link leads to them. */
final class Filters {

    private static final Pattern FORM = Pattern.compile("<form([^>]*method=\"get\"[^>]*)>(.*?)</form>", Pattern.DOTALL);
    private static final Pattern SELECT = Pattern.compile("<select([^>]*)>(.*?)</select>", Pattern.DOTALL);
    private static final Pattern OPTION = Pattern.compile("<option([^>]*)>");
    private static final Pattern INPUT = Pattern.compile("<input([^>]*)>");

    /** A search term with thousands of matches in the large data. */
    private static final String WORD = "energia";

    /** The as-of parameter, which {@link Links} already covers. */
    private static final String EARLIER_DAY = "at";

    private Filters() {}

    /** @param path the page's path, used for forms without an action */
    static Stream<String> on(String path, String page) {
        return FORM.matcher(page).results().flatMap(form -> {
            String action = attribute(form, "action").orElse(path).replaceFirst("[?#].*", "");
            return Stream.concat(
                            SELECT.matcher(form.group(2)).results().flatMap(it -> asked(it, chosen(it))),
                            INPUT.matcher(form.group(2)).results().flatMap(it -> asked(it, entered(it))))
                    .map(it -> action + "?" + it);
        });
    }

    private static Stream<String> asked(MatchResult field, Stream<String> values) {
        return attribute(field, "name").filter(it -> !it.equals(EARLIER_DAY)).stream()
                .flatMap(name -> values.map(it -> name + "=" + URLEncoder.encode(it, StandardCharsets.UTF_8)));
    }

    private static Stream<String> chosen(MatchResult select) {
        return OPTION.matcher(select.group(2))
                .results()
                .flatMap(it -> attribute(it, "value").stream())
                .limit(1);
    }

    private static Stream<String> entered(MatchResult input) {
        return switch (attribute(input, "type").orElse("text")) {
            case "checkbox", "radio" -> attribute(input, "value").stream();
            case "date" -> Stream.of(TestClock.today().minusYears(1).toString());
            case "text", "search" -> Stream.of(WORD);
            default -> Stream.empty();
        };
    }

    private static Optional<String> attribute(MatchResult tag, String name) {
        return Pattern.compile("\\s" + name + "=\"([^\"]+)\"")
                .matcher(tag.group(1))
                .results()
                .map(it -> HtmlUtils.htmlUnescape(it.group(1)))
                .findFirst();
    }
}
