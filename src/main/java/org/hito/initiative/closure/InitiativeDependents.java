package org.hito.initiative.closure;

import java.util.List;
import java.util.UUID;
import org.hito.annulment.DependentRecords;
import org.hito.annulment.DependentRecords.Dependent;

/** Lists one module's records, such as decisions or money, that prevent an initiative from being annulled as a mistaken entry. */
public interface InitiativeDependents {

    /** At most {@link DependentRecords#MAX_LISTED} records, for the initiative's director. */
    List<Dependent> of(UUID initiative);
}
