package org.hito.dashboard.help;

import java.util.List;
import java.util.Locale;

/**
 * The in-app help guides: one for the method, and one for each role. A topic's texts are
 * {@code help.<slug>.<topic>.title} and the optional {@code .text}, {@code .steps}, {@code .council} and {@code .example},
 * with one paragraph or list item on each line.
 */
public enum Guide {
    /** The manual's page on the method is generated from its English texts. Links rely on topic 1 being phase I, and so on. */
    METHOD("overview", "mobilisation", "strategy", "structuring", "implementation", "operation"),
    DIRECTOR(
            "start",
            "create",
            "operate",
            "goals",
            "projects",
            "firms",
            "report",
            "funders",
            "assess",
            "base",
            "migrate"),
    COUNCIL("vote", "recuse", "session", "follow"),
    SECRETARY("convene", "session", "minutes", "conditions", "money", "letters", "goals"),
    AUDITOR("verify", "trace", "proof", "finding"),
    ADMINISTRATOR("setup", "people", "councils", "releases", "questionnaires", "watch");

    private final List<String> topics;

    Guide(String... topics) {
        this.topics = List.of(topics);
    }

    public List<String> topics() {
        return topics;
    }

    public String slug() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String path() {
        return "/help?guide=" + name();
    }

    /** The name of the file in {@code src/main/frontend/img}. */
    public String screenshot(String language) {
        return "help-" + slug() + "-" + language + ".png";
    }
}
