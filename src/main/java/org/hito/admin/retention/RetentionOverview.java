package org.hito.admin.retention;

import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.erasure.ErasablePeople;
import org.hito.identity.erasure.ErasablePeople.DueForErasure;
import org.hito.identity.erasure.ErasablePeople.PersonMatch;
import org.hito.identity.erasure.ErasureHistory;
import org.hito.identity.erasure.RetentionHold;
import org.hito.identity.erasure.RetentionHolds;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** The data retention overview for auditors and administrators: data due for erasure, holds and past erasures. */
@Component
public class RetentionOverview {

    /** The maximum number of search results per kind of person. A longer search text narrows them. */
    private static final int MOST = 20;

    private final ObjectProvider<ErasablePeople> erasable;
    private final InitiativesPastRetention initiatives;
    private final RetentionHolds holds;
    private final ErasureHistory erasures;
    private final People people;
    private final Clock clock;

    RetentionOverview(
            ObjectProvider<ErasablePeople> erasable,
            InitiativesPastRetention initiatives,
            RetentionHolds holds,
            ErasureHistory erasures,
            People people,
            Clock clock) {
        this.erasable = erasable;
        this.initiatives = initiatives;
        this.holds = holds;
        this.erasures = erasures;
        this.people = people;
        this.clock = clock;
    }

    /** The data whose retention period has ended, oldest first. Nothing is erased automatically. */
    public List<DueForErasure> due() {
        people.oversight().require();
        return Stream.concat(
                        initiatives.due(clock.instant()).stream(),
                        erasable.stream().flatMap(it -> it.due(clock.instant()).stream()))
                .sorted(Comparator.comparing(DueForErasure::since))
                .toList();
    }

    /** Searches people by name or address, as given in an erasure request. Only users who may erase data can search. */
    public List<PersonMatch> search(String searchText) {
        people.require(Role.ADMINISTRATOR);
        String pattern = "%" + searchText.strip().replaceAll("[\\\\%_]", "\\\\$0") + "%";
        return searchText.isBlank()
                ? List.of()
                : erasable.stream()
                        .flatMap(it -> it.search(pattern, MOST).stream())
                        .toList();
    }

    public List<RetentionHold> holds() {
        people.oversight().require();
        return holds.all();
    }

    public List<ErasureHistory.ErasureEntry> erased() {
        people.oversight().require();
        return erasures.inAuditLog();
    }
}
