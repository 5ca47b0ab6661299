package org.hito.initiative;

import java.util.UUID;
import org.hito.audit.record.RecordType;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeAccess.Sight;
import org.springframework.stereotype.Component;

/**
 * Checks whether the current user may read an initiative's records of a given type, using the rule that the type
 * declares. Pages, the REST API, files and the audit history thus share one rule.
 */
@Component
public class RecordAccess {

    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final People people;

    RecordAccess(Initiatives initiatives, InitiativeAccess access, People people) {
        this.initiatives = initiatives;
        this.access = access;
        this.people = people;
    }

    /** Throws 404 if the user does not see the initiative, and 403 if the user sees it but may not read such records. */
    public void requireRead(RecordType<?> type, UUID initiative) {
        switch (type.readRule()) {
            case READERS -> access.visible(initiative);
            case TEAM -> access.requireWorkAccess(initiative);
            default -> {
                access.visible(initiative);
                people.require(Role.AUDITOR);
            }
        }
    }

    public boolean mayRead(RecordType<?> type, UUID initiative) {
        return allows(type, access.sight(initiatives.get(initiative)));
    }

    /** A rule that depends on the single record, such as {@link ReadRule#BALLOT}, cannot be decided here and admits auditors only. */
    public static boolean allows(RecordType<?> type, Sight sight) {
        return switch (type.readRule()) {
            case READERS -> sight != Sight.NAME && sight != Sight.NONE;
            case TEAM -> sight == Sight.TEAM || sight == Sight.AUDIT;
            default -> sight == Sight.AUDIT;
        };
    }
}
