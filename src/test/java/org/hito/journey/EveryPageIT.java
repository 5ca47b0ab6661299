package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.audit.record.RecordTypes;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.hito.testing.ValidatesResponses;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/**
 * Everything that can be read, read by everybody: each GET of the running application, for each thing of the demonstration,
 * in the name of each role, who share the initiatives among them. Whoever may not see something is told so;
 * nothing fails.
 */
@DemoTest
@TestInstance(Lifecycle.PER_CLASS)
@ValidatesResponses
class EveryPageIT {

    private static final List<String> READERS = List.of(
            "admin",
            "auditor",
            "director",
            "professional",
            "secretary",
            "chair",
            "council1",
            "council3",
            "advisor1",
            "firm");

    /** Of things that are alike each reader looks at one of so many. */
    private static final int PARTS = 3;

    /** Whole papers, each of which takes longer than a hundred pages: an auditor has all made, of the others one in so many has each. */
    private static final Pattern PAPER = Pattern.compile(".*(\\.zip|\\.pdf|/report|ocel\\.json)");

    private static final int WITHOUT_PAPER = 4;

    /** Entries, tasks and steps are many and alike: so many of each are looked at. */
    private static final int EACH = 3;

    /** Links to pages of the application, without those that change only how a page is shown. */
    private static final Pattern LINK = Pattern.compile("<a [^>]*href=\"(/[^\"#?]*)\"");

    /** What a page shows instead of a text that nobody wrote. */
    private static final Pattern UNSAID = Pattern.compile("\\?\\?[\\w.-]+_e[sn]\\w*\\?\\?");

    private static final String ID = "[0-9a-f]{8}-[0-9a-f-]{27}|\\d+";

    private final HttpClient http = HttpClient.newHttpClient();

    @LocalServerPort
    int port;

    @Autowired
    RecordTypes types;

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    RequestMappingHandlerMapping mappings;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    /**
     * What one person was answered.
     *
     * @param links where the pages lead, each with a page that shows it
     * @param unsaid keys that stand where a text should, each with its page
     */
    private record Reading(Map<String, Integer> answers, Map<String, String> links, Set<String> unsaid) {

        long pages() {
            return answers.values().stream().filter(it -> it == 200).count();
        }
    }

    private Set<String> paths = Set.of();
    private Map<String, Reading> readings = Map.of();

    @BeforeAll
    void readEverything() {
        paths = new ReadablePaths(mappings, types, jdbc, new ApiClient(port, as), EACH, Map.of()).all();
        readings = READERS.parallelStream().collect(Collectors.toMap(it -> it, this::reading));
    }

    @Test
    void nothingThatCanBeReadFails() {
        assertThat(readings.entrySet().stream().flatMap(it -> it.getValue().answers().entrySet().stream()
                        .filter(answer -> answer.getValue() >= 500)
                        .map(answer -> it.getKey() + " " + answer)))
                .isEmpty();
        Reading auditor = readings.get("auditor");
        assertThat(auditor.pages()).isGreaterThan(auditor.answers().size() / 2);
        // a director opens the pages of acts as well, an auditor none of them
        assertThat(auditor.pages()).isGreaterThan(readings.get("chair").pages());
        assertThat(readings.get("director").pages())
                .isGreaterThan(readings.get("admin").pages());
    }

    @Test
    void everyTextIsWritten() {
        readings.forEach((person, it) -> assertThat(it.unsaid()).as(person).isEmpty());
    }

    @Test
    void noPageLeadsWhereItsReaderMayNotGo() {
        Queue<String> dead = new ConcurrentLinkedQueue<>();
        readings.entrySet().parallelStream().forEach(it -> {
            String session = as.session(it.getKey());
            Map<String, Integer> known = it.getValue().answers();
            // somebody of a firm has few ways to go
            assertThat(it.getValue().links())
                    .as(it.getKey())
                    .hasSizeGreaterThan(it.getKey().equals("firm") ? 5 : 10);
            it.getValue().links().forEach((link, from) -> {
                int status = known.containsKey(link)
                        ? known.get(link)
                        : read(link, null, session).statusCode();
                if (status >= 400) {
                    dead.add(it.getKey() + " " + status + " " + link + " on " + from);
                }
            });
        });

        assertThat(dead).isEmpty();
    }

    private Reading reading(String person) {
        String session = as.session(person);
        String bearer = as.bearer(person);
        Map<String, Integer> answers = new HashMap<>();
        Map<String, String> links = new HashMap<>();
        Set<String> unsaid = new TreeSet<>();
        Map<String, Integer> alike = new HashMap<>();
        for (String path : share(person)) {
            HttpResponse<String> response = read(path, path.startsWith("/api/") ? bearer : null, session);
            answers.put(path, response.statusCode());
            UNSAID.matcher(response.body()).results().forEach(key -> unsaid.add(key.group() + " on " + path));
            // a mail leads its receiver, who may be somebody else
            if (response.statusCode() == 200 && !path.startsWith("/mails")) {
                LINK.matcher(response.body()).results().map(it -> it.group(1)).forEach(link -> {
                    if (alike.merge(link.replaceAll(ID, "*"), 1, Integer::sum) <= EACH) {
                        links.putIfAbsent(link, path);
                    }
                });
            }
        }
        return new Reading(answers, links, unsaid);
    }

    /**
     * Everything, but of each page that there is for several things only a part of them: one reader begins with the first, the next with
     * the second, and with another thing on another page. An auditor reads them all.
     */
    private List<String> share(String person) {
        if (person.equals("auditor")) {
            return List.copyOf(paths);
        }
        int reader = READERS.indexOf(person);
        Map<String, List<String>> pages = paths.stream()
                .collect(Collectors.groupingBy(it -> it.replaceAll(ID, "*"), TreeMap::new, Collectors.toList()));
        List<String> share = new ArrayList<>();
        int page = 0;
        for (List<String> alike : pages.values()) {
            int parts = PAPER.matcher(alike.get(0)).matches() ? WITHOUT_PAPER : Math.min(PARTS, alike.size());
            for (int i = 0; i < alike.size(); i++) {
                if ((i + reader + page) % parts == 0) {
                    share.add(alike.get(i));
                }
            }
            page++;
        }
        return share;
    }

    @Test
    void anAuditorReadsEverythingAboutEveryInitiativeInBothLanguages() {
        String session = as.session("auditor");
        String bearer = as.bearer("auditor");
        Map<String, Integer> inSpanish = readings.get("auditor").answers();
        List<String> refused = new ArrayList<>();
        for (String path : paths) {
            boolean whole = path.matches(
                            "/initiatives/[0-9a-f-]{36}(/(dossier|dossier\\.pdf|actors|funding|services|projects|council|history|diagram))?")
                    || path.matches(
                            "/api/initiatives/[0-9a-f-]{36}(/(dossier|dossier\\.pdf|actors|funding|history|processes))?");
            if (whole) {
                int inEnglish = read(path + "?lang=en", path.startsWith("/api/") ? bearer : null, session)
                        .statusCode();
                if (inEnglish != 200 || inSpanish.get(path) != 200) {
                    refused.add(path + " " + inSpanish.get(path) + " " + inEnglish);
                }
            }
        }

        assertThat(refused).isEmpty();
    }

    private HttpResponse<String> read(String path, String bearer, String session) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Accept", "text/html, */*");
        if (bearer == null) {
            request.header("Cookie", "SESSION=" + session);
        } else {
            request.header("Authorization", bearer);
        }
        try {
            return http.send(request.build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
