package org.hito.dashboard.help;

import java.util.List;
import java.util.Locale;

/**
 * The in-app help guide for each role. Its texts are {@code help.<slug>.<topic>.title} and {@code .steps}, with one step on
 * each line.
 */
public enum Guide {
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
