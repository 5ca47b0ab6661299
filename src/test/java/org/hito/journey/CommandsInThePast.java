package org.hito.journey;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.command.Commands;
import org.hito.journey.Crawler.Response;
import org.hito.platform.layout.AsOfPaths;
import org.hito.testing.Depth;
import org.hito.workflow.task.command.FormCommand;
import org.springframework.http.server.PathContainer;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/** Finds pages that show a past date and have a form that changes something, or a link to a command's form. */
final class CommandsInThePast {

    static final List<String> USERS = List.of("director", "chair", "admin");

    private static final Pattern POST_FORM = Pattern.compile("<form[^>]*method=\"post\"[^>]*>");
    private static final Pattern LINK = Pattern.compile("href=\"(/[^\"?#]*)");

    final Set<String> findings = new ConcurrentSkipListSet<>();
    final Map<String, Integer> pagesByUser = new ConcurrentHashMap<>();

    private final List<PathPattern> forms;
    private final AsOfPaths asOf;
    private final String query;

    CommandsInThePast(Commands commands, AsOfPaths asOf, Instant now) {
        this.forms = commands.all().stream()
                .filter(it -> it.command() instanceof FormCommand && it.page() != null)
                .map(it -> PathPatternParser.defaultInstance.parse(it.page().path()))
                .toList();
        this.asOf = asOf;
        // A moment ago, everything that is open now was open already.
        this.query = "?at=" + now.minusMillis(1);
    }

    /** Opens again each kind of page that the user has opened. A thorough run requests every route for all records. */
    void crawl(String user, Crawler crawler, Collection<List<String>> routes) {
        Collection<String> paths =
                Depth.isThorough() ? routes.stream().flatMap(List::stream).toList() : crawler.openedPaths();
        for (String path : paths) {
            if (isPageWithDate(path) && check(crawler.get(path + query))) {
                pagesByUser.merge(user, 1, Integer::sum);
            }
        }
    }

    private boolean isPageWithDate(String path) {
        return !path.startsWith("/api/") && !path.contains(".") && !path.contains("/history/") && asOf.isAsOf(path);
    }

    /** Returns whether the page opened. */
    private boolean check(Response response) {
        if (response.status() != 200) {
            return false;
        }
        Stream<String> posts = POST_FORM
                .matcher(response.text())
                .results()
                .map(MatchResult::group)
                .filter(it -> !it.contains("/sign-out"));
        Stream<String> links = LINK.matcher(response.text())
                .results()
                .map(it -> it.group(1))
                .distinct()
                .filter(this::isForm);
        String page = response.user() + " " + response.path().replace(query, "");
        Stream.concat(posts, links).forEach(it -> findings.add(ReadablePaths.kind(page + " offers " + it)));
        return true;
    }

    private boolean isForm(String link) {
        PathContainer path = PathContainer.parsePath(link);
        return forms.stream().anyMatch(it -> it.matches(path));
    }
}
