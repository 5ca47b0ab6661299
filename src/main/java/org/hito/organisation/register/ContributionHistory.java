package org.hito.organisation.register;

import java.util.UUID;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;

/** What organisations have contributed. The finance module owns contributions and implements this interface. */
public interface ContributionHistory {

    /** The contributions of an organisation that the current user may see, newest first. */
    PageOf<OrganisationProfileSource.Line> contributions(UUID organisation, @Nullable String after);

    /** SQL that selects {@code organisation}, {@code initiative} and {@code withdrawn} for each contribution, to embed in another statement. */
    String contributionsQuery();
}
