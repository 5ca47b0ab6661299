package org.hito.admin.retention;

import java.util.Optional;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.erasure.Erasure;
import org.hito.identity.erasure.ErasureHistory;
import org.hito.platform.problem.NotFound;
import org.springframework.stereotype.Component;

/** Shows administrators and auditors what {@link ErasePerson} would erase, or has erased. */
@Component
public class PersonErasure {

    private final Erasure erasure;
    private final ErasureHistory erasureHistory;
    private final People people;

    PersonErasure(Erasure erasure, ErasureHistory erasureHistory, People people) {
        this.erasureHistory = erasureHistory;
        this.erasure = erasure;
        this.people = people;
    }

    public PersonView person(UUID id) {
        people.oversight().require();
        return people.find(id).orElseThrow(() -> new NotFound("problem.person-not-found"));
    }

    public Erasure.ErasurePreview preview(UUID id) {
        return erasure.preview(AccountsToErase.KIND, person(id).id());
    }

    /** Returns the number of the audit entry that records the person's erasure, if nothing is left to erase. */
    public Optional<Long> erasureEntry(UUID id) {
        return erasure.isLeft(AccountsToErase.KIND, person(id).id())
                ? Optional.empty()
                : erasureHistory.inAuditLog().stream()
                        .filter(it -> it.id().equals(id))
                        .map(ErasureHistory.ErasureEntry::entry)
                        .findFirst();
    }
}
