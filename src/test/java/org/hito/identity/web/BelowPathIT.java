package org.hito.identity.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.identity.Role;
import org.hito.identity.TestPeople;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.OwnContext;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/**
 * Checks that links, forms and redirects work when Hito runs under a context path, and that forwarded headers from an
 * untrusted proxy are ignored.
 */
@DemoTest
@OwnContext("runs below a context path")
@AtDepth(Depth.THOROUGH)
class BelowPathIT {

    private static final String PASSWORD = "cuatro hitos en marcha";
    private static final String PREFIX = "/hito";

    /** The attributes whose URLs a browser requests with GET. */
    private static final Set<String> READ = Set.of("href", "src");

    private static final Pattern LINK = Pattern.compile("\\b(href|src|action|hx-get|data-[a-z]+-url)=\"(/[^\"#]*)");

    @LocalServerPort
    int port;

    @Autowired
    TestPeople people;

    @Autowired
    As as;

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    RequestMappingHandlerMapping mappings;

    /** Not inline properties, with which the demonstration would be played again for this test alone. */
    @DynamicPropertySource
    static void belowPath(DynamicPropertyRegistry settings) {
        settings.add("server.servlet.context-path", () -> PREFIX);
        settings.add("hito.proxies", () -> "192.0.2.1");
        settings.add("hito.mail.public-url", () -> "http://localhost:8080");
    }

    @Test
    void everyLinkFormAndRedirectStaysBelowThePrefix() throws Exception {
        PrefixCrawler crawler = new PrefixCrawler(port, PREFIX, mappings);
        for (String person : List.of("director", "auditor", "admin", "secretary", "firm")) {
            crawler.crawl(as.session(person), List.of("/", "/public"));
        }

        // only a form leads to the report download
        crawler.crawl(as.session("director"), List.of("/cockpit/report/making?mine=true"));

        assertThat(crawler.faults()).isEmpty();
        assertThat(crawler.requested())
                .hasSizeGreaterThan(150)
                .anyMatch(it -> it.startsWith(PREFIX + "/cockpit/report?"))
                .anyMatch(it -> it.endsWith(".woff2"));
    }

    /** No crawler sees the requests that scripts make. */
    @Test
    void scriptsPrefixEveryPathThatTheyName() throws IOException {
        Pattern bare = Pattern.compile("(?<!prefixed\\()[\"'`]/[a-z]+[/?][^\\n]*");
        List<Path> scripts;
        try (Stream<Path> files = Files.walk(Path.of("src/main/frontend/js"))) {
            scripts = files.filter(Files::isRegularFile).toList();
        }

        assertThat(scripts)
                .isNotEmpty()
                .allSatisfy(script -> assertThat(Files.readString(script))
                        .as(script.toString())
                        .doesNotContainPattern(bare));
    }

    @Test
    void linksOnTheMainPagesHaveThePrefixAndResolve() throws Exception {
        people.withPassword("below", PASSWORD, Role.values());
        PlainBrowser browser = new PlainBrowser("http://localhost:" + port + "/hito", Map.of());
        browser.signIn("below", PASSWORD);

        Map<String, Integer> answers = new TreeMap<>();
        for (String path : List.of(
                "/",
                "/initiatives/new",
                "/people",
                "/invitations",
                "/bodies",
                "/actors",
                "/audit",
                "/me",
                "/me/passkeys")) {
            for (Matcher link = LINK.matcher(browser.get(path).body()); link.find(); ) {
                String target = link.group(2).replace("&amp;", "&");
                assertThat(target).as(link.group() + " on " + path).startsWith(PREFIX + "/");
                if (READ.contains(link.group(1)) && !answers.containsKey(target)) {
                    answers.put(
                            target,
                            browser.get(target.substring(PREFIX.length())).statusCode());
                }
            }
        }

        assertThat(answers)
                .hasSizeGreaterThan(30)
                .allSatisfy((target, status) -> assertThat(status).isLessThan(400));
    }

    @Test
    void anonymousUserIsRedirectedToSignInWithAReturnPath() throws Exception {
        PlainBrowser browser = new PlainBrowser("http://localhost:" + port + "/hito", Map.of());

        assertThat(browser.get("/people?q=x").headers().firstValue("Location"))
                .hasValue("/hito/sign-in?to=%2Fpeople%3Fq%3Dx");
        assertThat(browser.get("/sign-in?to=%2Fpeople%3Fq%3Dx").body()).contains("value=\"/people?q=x\"");
    }

    @Test
    void forwardedHeadersFromAnUntrustedProxyAreIgnored() throws Exception {
        people.withPassword("forged", PASSWORD);
        String root = "http://localhost:" + port + "/hito";
        for (int i = 0; i < 5; i++) {
            PlainBrowser.overHttps(root, "198.51.100." + i).signIn("forged", "otra cosa " + i);
        }
        HttpResponse<String> answer =
                PlainBrowser.overHttps(root, "198.51.100.9").signIn("forged", PASSWORD);

        assertThat(answer.statusCode()).isEqualTo(429);
        HttpResponse<String> firstVisit =
                PlainBrowser.overHttps(root, "198.51.100.9").get("/sign-in");
        assertThat(firstVisit.headers().allValues("Set-Cookie")).isNotEmpty().noneMatch(it -> it.contains("; Secure"));
    }
}
