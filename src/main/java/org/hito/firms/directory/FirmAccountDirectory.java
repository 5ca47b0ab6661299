package org.hito.firms.directory;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.platform.Ids;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Searches and loads the business directory (what firms offer and seek) for a signed-in firm. The firm has access only while
 * it participates and the initiative is open.
 */
@Component
@LocksInitiative
public class FirmAccountDirectory implements SubjectLoader<FirmAccountDirectory.Participant> {

    /** The current user's firm in one initiative, with its listing if it has ever had one. */
    public record Participant(
            Initiative initiative, UUID firm, @Nullable Listing listing) {

        public boolean isListed() {
            return listing != null && !listing.withdrawn();
        }
    }

    private final ListingTable table;
    private final Initiatives initiatives;
    private final People people;

    FirmAccountDirectory(ListingTable table, Initiatives initiatives, People people) {
        this.table = table;
        this.initiatives = initiatives;
        this.people = people;
    }

    /** The initiatives whose directory the firm may read, by name. */
    public List<Initiative> initiativesOf(UUID firm) {
        return initiatives.all(table.initiativesOf(firm)).stream()
                .filter(it -> it.status().open())
                .sorted(Comparator.comparing(Initiative::name))
                .toList();
    }

    public Participant participant(String initiative) {
        UUID id = Ids.ofInitiative(initiative);
        return Optional.ofNullable(people.current().organisation())
                .flatMap(firm -> initiativesOf(firm).stream()
                        .filter(it -> it.id().equals(id))
                        .findFirst()
                        .map(it ->
                                new Participant(it, firm, table.latest(id, firm).orElse(null))))
                .orElseThrow(() -> new NotFound("problem.initiative-not-found"));
    }

    public PageOf<Listing.SharedListing> search(Participant reader, String terms, @Nullable String after, int limit) {
        return table.search(reader.initiative().id(), terms, after, limit).map(Listing::shared);
    }

    @Override
    public Participant find(Target target) {
        return participant(target.text("id"));
    }

    @Override
    public String page(Participant participant) {
        return "/firm/initiatives/" + participant.initiative().id() + "/directory";
    }

    @Override
    public String title(Participant participant) {
        return participant.initiative().name();
    }
}
