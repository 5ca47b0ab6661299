package org.hito.dashboard.help;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/**
 * The guides of the help: one for the method, and one for each role. A topic is written in
 * {@code i18n/help/<guide>/<topic>.md} and {@code <topic>_en.md}. The manual includes the English files.
 */
public enum Guide {
    METHOD("", "overview mobilisation strategy structuring implementation operation"),
    DIRECTOR("DIRECTOR PROFESSIONAL", """
            start register phase lists word milestone launch document revise
            plan results projects firms base money funders report goals assess public
            team import move-in correct find"""),
    COUNCIL("COUNCIL_MEMBER ADVISOR", "start vote recuse session chair projects follow"),
    SECRETARY("SECRETARY", "convene session projector phone minutes conditions members money letters goals"),
    AUDITOR("AUDITOR", "verify trace past sample flags finding proof limits"),
    ADMINISTRATOR("ADMINISTRATOR", "setup people councils watch releases questionnaires");

    private final String readers;
    private final String topics;

    Guide(String readers, String topics) {
        this.readers = readers;
        this.topics = topics;
    }

    /** The ids of the topics, in reading order. */
    public List<String> topics() {
        return List.of(topics.split("\\s+"));
    }

    /** @param roles as the page header names them, which includes the seats in councils */
    public boolean isFor(Collection<String> roles) {
        return !Collections.disjoint(List.of(readers.split(" ")), roles);
    }

    public String slug() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String path() {
        return "/help?guide=" + name();
    }

    public String path(String topic) {
        return path() + "&topic=" + topic;
    }

    /** The name of the file in {@code src/main/frontend/img}. */
    public String screenshot(String language) {
        return "help-" + slug() + "-" + language + ".png";
    }

    static Guide ofSlug(String slug) {
        return valueOf(slug.toUpperCase(Locale.ROOT));
    }
}
