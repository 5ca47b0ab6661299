package org.hito.organisation.register;

import java.util.UUID;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;

/**
 * The services that organisations have received. The firms module owns them and implements this interface. The queries are
 * embedded in other statements, so they cost no round trip.
 */
public interface ServiceHistory {

    /** The deliveries to an organisation that the current user may see, newest first. */
    PageOf<OrganisationProfileSource.Line> deliveries(UUID organisation, @Nullable String after);

    /** SQL that selects {@code organisation} and {@code initiative} for each delivery. */
    String deliveriesQuery();

    /** SQL that selects {@code organisation} and {@code initiative} for each request to repeat a free service. */
    String requestsQuery();
}
