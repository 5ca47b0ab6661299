package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.web.util.HtmlUtils;

/** Checks that a page opens, and that Hito does not refuse the links and buttons that it offers there. */
record PageInvariant(Chamber chamber) {

    private static final Pattern FORM = Pattern.compile("(?s)<form\\s.*?</form>");
    private static final Pattern DOWNLOAD = Pattern.compile("\\.(pdf|zip|xlsx|csv|ics)|export|^/api/");

    private static final int LINKS_FOLLOWED = 2;

    /** A rehearsal refuses the transaction in which buttons are tried. It is an operation of its own. */
    private static final String OWN_TRANSACTION = "/migration/rehearsal";

    void check(String person, String path) {

        Reply page = chamber.client.page(person, path);
        int status = chamber.client.get(person, path).status();
        // The administrator reads only names in the API, and has no page for them.
        if (status != 200 || page.status() == 302 || (person.equals(Chamber.ADMIN) && page.status() == 404)) {
            return;
        }
        assertThat(page.status())
                .as("the page %s for %s, who can read it in the API", path, person)
                .isEqualTo(200);

        List<String> links = tags(main(page), "a")
                .map(it -> attribute(it, "href").replaceFirst("#.*", ""))
                .filter(it -> it.startsWith("/"))
                .filter(DOWNLOAD.asPredicate().negate())
                .distinct()
                .sorted(Comparator.comparing(
                        it -> Chamber.RANDOM_PART.matcher(it).replaceAll("")))
                .toList();
        for (int i = 0; i < LINKS_FOLLOWED && !links.isEmpty(); i++) {
            String link = chamber.pick(links);
            Reply linked = chamber.client.page(person, link);
            assertThat(linked.status())
                    .as("the link %s that %s offers to %s", link, path, person)
                    .isLessThan(400);
            if (link.startsWith(path) || link.startsWith("/records/")) {
                pressButtons(person, link, linked);
            }
        }
        pressButtons(person, path, page);
    }

    /** Empty for a redirect or a file. */
    private static String main(Reply page) {
        int start = page.text().indexOf("<main");
        return start < 0 ? "" : page.text().substring(start, page.text().indexOf("</main>"));
    }

    private void pressButtons(String person, String path, Reply page) {
        FORM.matcher(main(page))
                .results()
                .map(MatchResult::group)
                .filter(it -> attribute(it, "method").equals("post")
                        && attribute(it, "inert").isEmpty()
                        && !attribute(it, "action").endsWith(OWN_TRANSACTION)
                        && asksOnlyForReasons(it))
                .forEach(form -> press(person, path, form));
    }

    /** Checks that the page has neither a link nor a form for a command that Hito has just refused to this person. */
    void checkNotOffered(String person, String page, String command) {
        assertThat(offers(person, page, command))
                .as("%s offers %s to %s, and Hito refuses it", page, command, person)
                .isFalse();
    }

    private boolean offers(String person, String page, String command) {
        return tags(chamber.client.page(person, page).text(), "a|form|button")
                .filter(it -> attribute(it, "inert").isEmpty())
                .anyMatch(tag -> Stream.of("href", "action", "formaction")
                        .anyMatch(it -> attribute(tag, it).equals(command)));
    }

    /** With other fields, a refusal may depend on what was typed. */
    private static boolean asksOnlyForReasons(String form) {
        return tags(form, "input|select|textarea|button")
                .allMatch(it -> attribute(it, "type").equals("hidden")
                        || attribute(it, "name").matches("grounds|"));
    }

    private void press(String person, String path, String form) {
        Map<String, String> fields = new HashMap<>();
        tags(form, "input|textarea")
                .filter(it -> !attribute(it, "name").startsWith("_"))
                .forEach(it -> fields.put(attribute(it, "name"), attribute(it, "value")));
        fields.replace("grounds", "Así se acordó en la reunión");
        assertThat(chamber.client.tryButton(person, attribute(form, "action"), fields))
                .as("the refusal of the button %s that %s offers to %s", attribute(form, "action"), path, person)
                .isEmpty();
    }

    private static Stream<String> tags(String html, String names) {
        return Pattern.compile("<(" + names + ")\\s[^>]*>")
                .matcher(html)
                .results()
                .map(MatchResult::group);
    }

    /** The first such attribute, or an empty text. */
    private static String attribute(String html, String name) {
        Matcher found = Pattern.compile("\\s" + name + "=\"([^\"]*)\"").matcher(html);
        return found.find() ? HtmlUtils.htmlUnescape(found.group(1)) : "";
    }
}
