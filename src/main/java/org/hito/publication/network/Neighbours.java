package org.hito.publication.network;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.publication.PublicationAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Manages the other communities in the network and fetches their public data. Administrators add them, and every signed-in
 * user may read the data.
 */
@Component
public class Neighbours {

    static final int MOST = 30;

    /** Slightly under a day, so that the fetch stays daily even if the job's start time drifts. */
    private static final Duration A_DAY = Duration.ofHours(23);

    private static final Duration A_MOMENT = Duration.ofSeconds(10);

    private final NeighbourTable table;
    private final CommunityClient communityClient;
    private final People people;
    private final AuditLog auditLog;
    private final TransactionTemplate transaction;
    private final Clock clock;

    Neighbours(
            NeighbourTable table,
            CommunityClient communityClient,
            People people,
            AuditLog auditLog,
            TransactionTemplate transaction,
            Clock clock) {
        this.table = table;
        this.communityClient = communityClient;
        this.people = people;
        this.auditLog = auditLog;
        this.transaction = transaction;
        this.clock = clock;
    }

    public List<Neighbour> all() {
        people.current();
        return table.all();
    }

    /** Only administrators may add, refresh and remove communities. The commands check this. */
    Permission permission() {
        return people.permission(Role.ADMINISTRATOR);
    }

    /** Adds another community and fetches its data at once. */
    public Neighbour name(@Nullable String typed) {
        UUID by = people.current().id();
        String address = CommunityAddress.dataUrl(typed);
        UUID id = UUID.randomUUID();
        transaction.executeWithoutResult(status -> {
            if (table.all().size() >= MOST) {
                throw new StateConflict("problem.too-many-communities", MOST);
            }
            if (!table.add(id, address, by, clock.instant())) {
                throw StateConflict.harmless("problem.community-known");
            }
            auditLog.record(AuditEntry.of(AuditStream.SYSTEM, PublicationAuditEvents.COMMUNITY_NAMED)
                    .with("address", address));
        });
        // Outside the transaction, so that no database connection waits for a remote server.
        read(table.find(id).orElseThrow(), A_DAY);
        return table.find(id).orElseThrow();
    }

    public void remove(UUID id) {
        transaction.executeWithoutResult(status -> {
            Neighbour it = table.find(id).orElseThrow(() -> new NotFound("problem.community-not-found"));
            table.remove(id);
            auditLog.record(AuditEntry.of(AuditStream.SYSTEM, PublicationAuditEvents.COMMUNITY_REMOVED)
                    .with("address", it.address()));
        });
    }

    /** Fetches one community again, for example after its server was fixed. Rate-limited to protect that server. */
    public Neighbour refresh(UUID id) {
        read(table.find(id).orElseThrow(() -> new NotFound("problem.community-not-found")), A_MOMENT);
        return table.find(id).orElseThrow(() -> new NotFound("problem.community-not-found"));
    }

    /** Fetches, one at a time, the communities that have not been fetched for a day. */
    public void read() {
        table.all().forEach(it -> read(it, A_DAY));
    }

    private void read(Neighbour it, Duration pause) {
        Instant now = clock.instant();
        if (!table.claim(it.id(), now.minus(pause), now)) {
            return;
        }
        try {
            table.storeFetched(it.id(), communityClient.fetch(it.address()), now);
        } catch (CommunityUnreadable silent) {
            table.storeFailure(it.id(), silent.key());
        }
    }
}
