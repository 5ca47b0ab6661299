package org.hito.identity;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** Offers ways to prove one's identity again without a password. */
public interface IdentityCheckSource {

    /** @param path the page that runs the check; it takes the page to return to as the parameter {@code to} */
    record Offer(IdentityCheck check, String path) {}

    /** Credentials that were added after the sign-in are left out, because anyone at an unattended browser could have added them. */
    List<Offer> offers(UUID person, Instant signedInAt);
}
