package org.hito.platform.layout;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A community's name, split into a generic prefix and its distinctive part, so that narrow screens can omit the prefix.
 *
 * @param shared the "chamber of commerce" prefix, or an empty string
 */
record CommunityName(String shared, String own) {

    private static final Pattern CHAMBER = Pattern.compile(
            "(c[aá]mara de comercio|chamber of commerce)\\s+(\\S.*)", Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);

    static CommunityName of(String name) {
        Matcher chamber = CHAMBER.matcher(name.strip());
        return chamber.matches()
                ? new CommunityName(chamber.group(1), chamber.group(2))
                : new CommunityName("", name.strip());
    }
}
