package org.hito.council.minutes.writtenvote;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.hito.council.minutes.MinutesText;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.council.minutes.text.FollowUpSection;
import org.hito.council.minutes.text.MinutesFormatter;
import org.hito.council.minutes.text.MinutesSources;
import org.hito.council.minutes.text.PointMinutes;
import org.hito.council.minutes.text.SessionMinutes;
import org.hito.council.minutes.text.VotingLog;
import org.hito.council.session.Session;

/** Writes, in one language, the minutes of a vote that was held in writing instead of at a session. */
final class WrittenVoteMinutesWriter {

    private final MinutesSources sources;
    private final Session session;
    private final MinutesFormatter formatter;

    WrittenVoteMinutesWriter(MinutesSources sources, MinutesFormatter formatter) {
        this.sources = sources;
        this.session = sources.session();
        this.formatter = formatter;
    }

    MinutesText write(int number) {

        List<Part> parts = new ArrayList<>();
        parts.add(new Part(
                2,
                formatter.message("written"),
                List.of(
                        formatter.fact("opened", formatter.moment(session.planned())),
                        formatter.fact("closed", formatter.moment(Objects.requireNonNull(session.ended()))),
                        formatter.fact("chair", formatter.name(session.convenedBy())),
                        formatter.fact("secretary", formatter.name(session.secretary()))),
                List.of(),
                null));
        parts.addAll(new PointMinutes(sources, session.point(1), formatter).write());
        parts.add(FollowUpSection.ofConditions(sources, formatter));
        parts.add(formatter.section("end", List.of(formatter.message("written.end", SessionMinutes.number(number)))));
        VotingLog log = new VotingLog(sources, formatter);
        parts.add(log.listing());
        return new MinutesText(
                formatter.message("title", SessionMinutes.number(number)),
                sources.body().nameAt(session.ended()),
                parts,
                log.write());
    }
}
