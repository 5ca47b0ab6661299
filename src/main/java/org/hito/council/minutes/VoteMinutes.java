package org.hito.council.minutes;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.council.session.Session;

/** Writes, in one language, the minutes of a vote that was held in writing instead of at a session. */
final class VoteMinutes {

    private final MinutesSources sources;
    private final Session asked;
    private final MinutesFormatter words;

    VoteMinutes(MinutesSources sources, MinutesFormatter words) {
        this.sources = sources;
        this.asked = sources.session();
        this.words = words;
    }

    MinutesText write(int number) {

        List<Part> parts = new ArrayList<>();
        parts.add(new Part(
                2,
                words.message("written"),
                List.of(
                        words.fact("opened", words.moment(asked.planned())),
                        words.fact("closed", words.moment(Objects.requireNonNull(asked.ended()))),
                        words.fact("chair", words.name(asked.convenedBy())),
                        words.fact("secretary", words.name(asked.secretary()))),
                List.of(),
                null));
        parts.addAll(new PointMinutes(sources, asked.point(1), words).write());
        parts.add(FollowUpSection.ofConditions(sources, words));
        parts.add(words.section("end", List.of(words.message("written.end", SessionMinutes.number(number)))));
        VotingLog log = new VotingLog(sources, words);
        parts.add(log.listing());
        return new MinutesText(
                words.message("title", SessionMinutes.number(number)),
                sources.body().nameAt(asked.ended()),
                parts,
                log.write());
    }
}
