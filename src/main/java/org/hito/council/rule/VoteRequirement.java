package org.hito.council.rule;

import com.fasterxml.jackson.annotation.JsonValue;

/** The size of a quorum or majority: a share to exceed or reach, or a fixed head count. */
public sealed interface VoteRequirement permits Share, HeadCount {

    boolean isMetBy(int count, int total);

    /** Whether the count equals the share exactly, so that a chair may break the tie. Never true for a head count. */
    boolean isTiedBy(int count, int total);

    /** The smallest count that meets it. */
    int fewest(int total);

    /** The text form: {@code 1/2}, {@code >=2/3} or {@code 4}. */
    @JsonValue
    String text();

    /** Written like {@code 1/2} or {@code >=2/3} for a share or {@code 4} for a head count. */
    static VoteRequirement of(String text) {
        return text.indexOf('/') < 0 ? HeadCount.of(text) : Share.of(text);
    }
}
