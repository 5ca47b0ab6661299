package org.hito.council.minutes.pdf;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesAccess;
import org.hito.council.minutes.MinutesStatus;
import org.hito.council.minutes.MinutesTable;
import org.hito.council.minutes.MinutesText;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.council.minutes.text.FollowUpSection;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.council.session.SessionReader;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.platform.AsOfTime;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Produces PDF extracts of signed minutes, each with only the agenda items about one initiative. The initiative's team
 * and the readers of the minutes may read an extract, unless they have a conflict of interest in one of its items.
 */
@Component("minutesExtracts")
public class MinutesExtracts {

    /** The date and the place. The invitation follows them, and may mention other matters. */
    private static final int HEADER_FACTS = 2;

    private record Point(int number, UUID item, UUID initiative) {}

    private final MinutesTable table;
    private final MinutesAccess access;
    private final MinutesPdf minutesPdf;
    private final SessionReader sessions;
    private final RoundList rounds;
    private final Initiatives initiatives;
    private final Team team;
    private final CurrentUser currentUser;
    private final RoundAccess roundAccess;

    MinutesExtracts(
            MinutesTable table,
            MinutesAccess access,
            MinutesPdf minutesPdf,
            SessionReader sessions,
            RoundList rounds,
            Initiatives initiatives,
            Team team,
            CurrentUser currentUser,
            RoundAccess roundAccess) {
        this.roundAccess = roundAccess;
        this.table = table;
        this.access = access;
        this.minutesPdf = minutesPdf;
        this.sessions = sessions;
        this.rounds = rounds;
        this.initiatives = initiatives;
        this.team = team;
        this.currentUser = currentUser;
    }

    /** The initiatives that have an extract. Additional minutes are free text, so they have none. */
    public List<UUID> initiatives(Minutes minutes) {
        return points(minutes).map(Point::initiative).distinct().toList();
    }

    /** The members of the initiative's team who may read its extract. */
    public Set<UUID> recipients(Minutes minutes, UUID initiative) {
        return team.of(initiative).stream()
                .map(Team.Member::person)
                .filter(recused(points(minutes, initiative)).negate())
                .collect(Collectors.toSet());
    }

    /** Whether the current user reads the extract as a member of the initiative's team. */
    boolean mayRead(Minutes minutes, UUID initiative) {
        return minutes.status() == MinutesStatus.SIGNED
                && recipients(minutes, initiative).contains(currentUser.person());
    }

    /** The extract, if the current user may read it. */
    public MinutesFile read(UUID id, UUID initiative, String language) {
        Minutes minutes = table.find(id)
                .filter(it -> it.status() == MinutesStatus.SIGNED)
                .filter(it -> team.has(initiative, currentUser.person()) || access.sees(it))
                .orElseThrow(MinutesExtracts::unknown);
        List<Point> points = points(minutes, initiative);
        if (recused(points).test(currentUser.person())) {
            throw new NotAllowed("problem.recused");
        }
        return print(minutes, initiative, points, language);
    }

    /** The extract for one of its {@link #recipients}. */
    public MinutesFile print(Minutes minutes, UUID initiative, String language) {
        return print(minutes, initiative, points(minutes, initiative), language);
    }

    /** The path of the extract that records a vote, or null unless it exists and the current user is on the team. */
    public @Nullable String path(UUID round) {
        return AsOfTime.read() == null
                ? table.extractPath(round, currentUser.person()).orElse(null)
                : null;
    }

    private MinutesFile print(Minutes minutes, UUID initiative, List<Point> points, String language) {
        MinutesText text = minutes.in(language);
        Set<Integer> numbers = points.stream().map(Point::number).collect(Collectors.toSet());
        List<Part> own =
                text.parts().stream().filter(it -> numbers.contains(it.point())).toList();
        if (own.isEmpty()) {
            throw unknown();
        }
        Part header = text.parts().get(0);
        List<Part> parts = new ArrayList<>();
        parts.add(new Part(
                2, header.heading(), header.facts().stream().limit(HEADER_FACTS).toList(), List.of(), null));
        text.parts().stream()
                .filter(it -> it.section() == MinutesText.Section.QUORUM)
                .forEach(parts::add);
        parts.addAll(own);
        FollowUpSection.extract(text, numbers).ifPresent(parts::add);
        List<Integer> correctedBy = table
                .all(minutes.correctedBy().stream().map(Minutes.Link::id).toList())
                .stream()
                .filter(it -> it.status() == MinutesStatus.SIGNED)
                .map(Minutes::number)
                .sorted()
                .toList();
        return minutesPdf.extract(minutes, parts, initiatives.get(initiative).name(), correctedBy, language);
    }

    private Predicate<UUID> recused(List<Point> points) {
        return person -> points.stream().anyMatch(it -> roundAccess.isRecused(person, it.item()));
    }

    private List<Point> points(Minutes minutes, UUID initiative) {
        return points(minutes).filter(it -> it.initiative().equals(initiative)).toList();
    }

    private Stream<Point> points(Minutes minutes) {
        if (minutes.session() != null) {
            return sessions.of(minutes.session()).agenda().stream()
                    .flatMap(point -> Stream.ofNullable(point.initiative())
                            .map(it -> new Point(point.number(), point.item(), it)));
        }
        return Stream.ofNullable(minutes.round())
                .map(it -> rounds.get(it).item())
                .flatMap(item -> Stream.ofNullable(item.initiative()).map(it -> new Point(1, item.id(), it)));
    }

    private static NotFound unknown() {
        return new NotFound("problem.minutes-not-found");
    }
}
