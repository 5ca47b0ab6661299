package org.hito.initiative;

import java.util.List;
import java.util.UUID;
import org.hito.annulment.DependentRecords;
import org.hito.annulment.DependentRecords.Dependent;

/** A module's decisions or money, which prevent the annulment of their initiative. */
public interface InitiativeDependents {

    /** At most {@link DependentRecords#MAX_LISTED} records, for the initiative's director. */
    List<Dependent> of(UUID initiative);
}
